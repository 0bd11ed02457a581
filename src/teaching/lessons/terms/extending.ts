import type { Term } from './term.ts'

export const extending: readonly Term[] = [
  {
    name: 'Helm',
    otherNames: [],
    definition:
      'Helm is a package manager for Kubernetes, which installs an app from a chart. ' +
      "It fills the chart's templates with your values, and tracks the result as a release that you can upgrade.",
  },
  {
    name: 'Helm chart',
    otherNames: ['chart'],
    definition:
      "A Helm chart is a package of templates for an app's manifests, with default values. " +
      'You set your own values when you install it with Helm.',
  },
  {
    name: 'Kustomize',
    otherNames: ['kustomization'],
    definition:
      'Kustomize makes variants of plain manifests by patching them, without templates. ' +
      "It's built into kubectl, and kubectl apply -k reads a folder's kustomization.yaml.",
  },
  {
    name: 'CustomResourceDefinition',
    otherNames: ['crd', 'custom resource definition'],
    definition:
      'A CustomResourceDefinition adds a new kind of object to the API. ' +
      'The cluster then stores such objects, but it takes a controller to act on them.',
    example: 'custom-resource',
  },
  {
    name: 'custom resource',
    otherNames: ['cr', 'custom object'],
    definition:
      'A custom resource is an object of a kind that a CustomResourceDefinition added. ' +
      'You create, read and delete it with kubectl, like a built-in object.',
    example: 'custom-resource',
  },
  {
    name: 'operator',
    otherNames: ['operator pattern'],
    definition:
      'An operator is a controller that manages a particular app, such as a database. ' +
      'You describe the app in a custom resource, and the operator creates and maintains what it needs.',
    example: 'operator',
  },
  {
    name: 'finalizer',
    otherNames: [],
    definition:
      "A finalizer is an entry in an object's metadata that delays the object's deletion. " +
      'The object stays until each of its finalizers is removed, usually by a controller that has cleaned up.',
    example: 'finalizer',
  },
  {
    name: 'APIService',
    otherNames: ['API service'],
    definition:
      'An APIService names the server that handles one part of the API. ' +
      'The API server forwards those requests, for example to the metrics server.',
  },
]
