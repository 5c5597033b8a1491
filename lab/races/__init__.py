"""Compares the model checker with real databases on generated specs (docs/contributing/lab.md)."""
