apiVersion: v2
name: shop
description: The web and database charts in one release
version: 1.0.0
appVersion: "1.0"
dependencies:
  - name: web
    version: ^1.1.0
    repository: builtin://charts
  - name: database
    version: ^1.0.0
    repository: builtin://charts
    condition: database.enabled
