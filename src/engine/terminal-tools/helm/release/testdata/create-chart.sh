# Creates the chart `app` for the tests of releases. Each value turns on one feature.
mkdir -p app/templates app/crds
cat > app/Chart.yaml <<'END'
{ apiVersion: v2, name: app, version: 1.0.0, appVersion: "2" }
END
cat > app/values.yaml <<'END'
{ replicas: 1, image: nginx }
END
cat > app/crds/teas.yaml <<'END'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: teas.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Tea, plural: teas }
  versions:
    - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }
END
cat > app/templates/NOTES.txt <<'END'
Thé: {{ .Capabilities.APIVersions.Has "example.com/v1/Tea" }}
Replicas before: {{ lookup "apps/v1" "Deployment" .Release.Namespace .Release.Name | dig "spec" "replicas" 0 | printf "%d" }}
END
cat > app/templates/objects.yaml <<'END'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
  selector: { matchLabels: { app: {{ .Release.Name }} } }
  template:
    metadata: { labels: { app: {{ .Release.Name }} } }
    spec: { containers: [{ name: app, image: {{ .Values.image }} }] }
{{- with .Values.extra }}
---
apiVersion: {{ .apiVersion | default "v1" }}
kind: {{ .kind | default "ConfigMap" }}
metadata:
  name: {{ .name }}
  {{- if .keep }}
  annotations: { helm.sh/resource-policy: keep }
  {{- end }}
{{- end }}
{{- range $name, $hook := .Values.hooks }}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}
  annotations:
    helm.sh/hook: {{ .event }}
    helm.sh/hook-weight: "{{ .weight | default 0 }}"
    helm.sh/hook-output-log-policy: hook-failed
    {{- with .delete }}
    helm.sh/hook-delete-policy: {{ . }}
    {{- end }}
spec:
  restartPolicy: Never
  containers: [{ name: main, image: busybox, command: [sh, -c, "echo {{ $name }} ran; exit {{ .code | default 0 }}"] }]
{{- end }}
END
