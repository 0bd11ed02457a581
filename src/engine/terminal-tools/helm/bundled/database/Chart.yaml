apiVersion: v2
name: database
description: A PostgreSQL server that keeps its data on a disk
version: 1.0.0
appVersion: "17"
