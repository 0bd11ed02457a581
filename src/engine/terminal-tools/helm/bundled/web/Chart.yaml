apiVersion: v2
name: web
description: An nginx server whose page shows a value
version: 1.1.0
appVersion: "1.28"
