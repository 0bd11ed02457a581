{{/* Named templates, for "include". A file whose name starts with _ produces no objects. */}}

{{/* The app's name. Label values and Service names have at most 63 characters. */}}
{{- define "<CHARTNAME>.name" -}}
{{ .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The objects' name: RELEASE-APP, or only RELEASE if that includes the app's name. */}}
{{- define "<CHARTNAME>.fullname" -}}
{{- $app := .Values.nameOverride | default .Chart.Name -}}
{{- $name := .Release.Name -}}
{{- if not (contains $app $name) -}}
  {{- $name = print $name "-" $app -}}
{{- end -}}
{{ .Values.fullnameOverride | default $name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The chart and its version as a label value, which can't contain "+". */}}
{{- define "<CHARTNAME>.chart" -}}
{{ print .Chart.Name "-" (replace "+" "_" .Chart.Version) | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The labels that select the pods. A Deployment's selector is immutable, so no version is here. */}}
{{- define "<CHARTNAME>.selectorLabels" -}}
app.kubernetes.io/name: {{ include "<CHARTNAME>.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* The labels of every object. */}}
{{- define "<CHARTNAME>.labels" -}}
helm.sh/chart: {{ include "<CHARTNAME>.chart" . }}
{{ include "<CHARTNAME>.selectorLabels" . }}
{{- with .Chart.AppVersion }}
app.kubernetes.io/version: {{ quote . }}
{{- end }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The ServiceAccount that the pods run as. */}}
{{- define "<CHARTNAME>.serviceAccountName" -}}
{{- if .Values.serviceAccount.name -}}
  {{ .Values.serviceAccount.name }}
{{- else if .Values.serviceAccount.create -}}
  {{ include "<CHARTNAME>.fullname" . }}
{{- else -}}
  default
{{- end }}
{{- end }}
