name: A real cluster does this differently
description: Kubarium shows or teaches something that isn't true of Kubernetes.
body:
  - type: markdown
    attributes:
      value: The known differences are in `docs/reference/limits.md`.
  - type: textarea
    id: run
    attributes:
      label: The run's file
      description: >-
        Press Ctrl+K or Cmd+K, choose "Save this run…", and drop the file here. It replays exactly what you saw.
        It contains your manifests, commands and Secrets, so use none that are private.
    validations:
      required: true
  - type: textarea
    id: kubarium
    attributes:
      label: What Kubarium does
      description: Give the time on its clock, and quote the text or the output.
    validations:
      required: true
  - type: textarea
    id: kubernetes
    attributes:
      label: What a real cluster does
      description: Paste its output, or link to Kubernetes' documentation or source.
    validations:
      required: true
  - type: input
    id: cluster
    attributes:
      label: The real cluster's version and kind
      placeholder: v1.36, kubeadm
