# The events of all uses in a database. Each subscriber gets its own row, and deletes it.
parts_version: 3
shared: true
