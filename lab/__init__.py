"""Holds what dsdesign says of products against the products themselves; see docs/contributing/lab.md."""
