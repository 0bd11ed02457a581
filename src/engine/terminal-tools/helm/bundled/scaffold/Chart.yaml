apiVersion: v2
name: <CHARTNAME>
description: A Helm chart for Kubernetes

# An application can be installed. A library only defines templates for other charts.
type: application

# The chart's own version, as MAJOR.MINOR.PATCH. Raise it whenever the chart changes.
version: 0.1.0

# The version of the software in the chart. Here it is also the default image tag.
appVersion: "1.16.0"
