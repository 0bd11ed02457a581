import type { Term } from './term.ts'

export const basics: readonly Term[] = [
  {
    name: 'Kubernetes',
    otherNames: ['k8s', 'kube'],
    definition:
      'Kubernetes runs containers on a group of machines, and replaces those that fail. ' +
      'You describe what should run, and it keeps working to make that true.',
    example: 'web',
  },
  {
    name: 'cluster',
    otherNames: ['Kubernetes cluster', 'k8s cluster'],
    definition:
      'A cluster is a group of machines that Kubernetes manages as one. ' +
      'Its control plane makes the decisions, and its nodes run your containers.',
    example: 'worker-or-master',
  },
  {
    name: 'container',
    otherNames: [],
    definition:
      'A container is a program that runs in isolation, started from an image, as in Docker. ' +
      'In Kubernetes, every container runs inside a pod.',
    example: 'two-containers',
  },
  {
    name: 'image',
    otherNames: ['container image', 'Docker image'],
    definition:
      'An image is a program packaged with its files, from which containers start. ' +
      "Kubernetes doesn't build images, but pulls them from a registry, including those built with Docker.",
    example: 'same-tag',
  },
  {
    name: 'registry',
    otherNames: ['image registry', 'container registry', 'Docker registry'],
    definition:
      'A registry is a server that stores images, such as Docker Hub. ' +
      'Each node pulls the images for its pods from there, and needs a login for private ones.',
    example: 'private-registry',
  },
  {
    name: 'Pod',
    otherNames: ['po'],
    definition:
      'A pod is one or more containers that run together on one machine and share an IP address. ' +
      'It never moves, and a lost pod is only replaced if it has a controller, such as a Deployment.',
    example: 'two-containers',
  },
  {
    name: 'object',
    otherNames: ['Kubernetes object', 'API object'],
    definition:
      'An object is a record that the cluster stores, such as a pod or a Service. ' +
      'Most objects have a spec, which is what you ask for, and a status, which reports what exists.',
    example: 'create-or-apply',
  },
  {
    name: 'manifest',
    otherNames: ['YAML file', 'YAML manifest', 'manifest file'],
    definition:
      'A manifest is a file, usually in YAML, that describes the objects you want in the cluster. ' +
      'You send it with kubectl apply, which creates those objects or updates them.',
    example: 'web',
  },
  {
    name: 'kubectl',
    otherNames: ['kube control', 'kubectl command'],
    definition:
      'kubectl is the command-line client of Kubernetes, much like the docker command. ' +
      "It sends requests to the API server, to read and change the cluster's objects.",
    example: 'create-or-apply',
  },
  {
    name: 'kubeconfig',
    otherNames: ['kube config', 'kubeconfig file'],
    definition:
      "A kubeconfig is the file in which kubectl finds clusters' addresses and your credentials. " +
      'Its current context chooses the cluster, the user and the default namespace.',
    example: 'default-namespace',
  },
  {
    name: 'Namespace',
    otherNames: ['ns'],
    definition:
      'A Namespace groups objects, whose names only have to be unique within it. ' +
      "By itself, it doesn't block connections between pods or give them separate machines.",
    example: 'namespace',
  },
  {
    name: 'label',
    otherNames: [],
    definition:
      'A label is a key and a value on an object, such as app=web. ' +
      'Selectors find objects by their labels, which is how a Service finds its pods.',
    example: 'label-or-annotation',
  },
  {
    name: 'selector',
    otherNames: ['label selector', 'matchLabels'],
    definition:
      'A selector picks the objects that have certain labels. ' +
      'Services and Deployments use one to find their pods, whatever those pods are called.',
    example: 'wrong-selector',
  },
  {
    name: 'annotation',
    otherNames: [],
    definition:
      'An annotation is a key and a value on an object, with information for tools or people. ' +
      "Unlike a label, it can't be matched by a selector.",
    example: 'label-or-annotation',
  },
  {
    name: 'desired state',
    otherNames: [],
    definition:
      'The desired state is what your objects ask for, such as three pods of one image. ' +
      'Controllers keep comparing it with what exists, and act on the difference.',
    example: 'pod',
  },
  {
    name: 'controller',
    otherNames: ['control loop', 'reconciliation loop', 'reconcile loop'],
    definition:
      'A controller is a program that watches objects, and works to make the cluster match them. ' +
      'For example, the ReplicaSet controller creates a pod when one is missing.',
    example: 'controllers-off',
  },
  {
    name: 'Event',
    otherNames: ['ev'],
    definition:
      'An Event is a short-lived report of something that happened to an object. ' +
      "kubectl describe lists an object's Events, which often explain why a pod doesn't start.",
    example: 'too-big',
  },
]
