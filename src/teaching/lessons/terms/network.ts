import type { Term } from './term.ts'

export const network: readonly Term[] = [
  {
    name: 'Service',
    otherNames: ['svc'],
    definition:
      'A Service gives a changing group of pods one stable name, and usually one address. ' +
      'It runs nothing itself, and usually leads to the ready pods that match its selector.',
    example: 'web',
  },
  {
    name: 'ClusterIP',
    otherNames: ['cluster IP', 'ClusterIP Service'],
    definition:
      'ClusterIP is the default type of Service, with an address for use inside the cluster. ' +
      'That address stays the same while the pods behind it come and go.',
    example: 'node-port',
  },
  {
    name: 'NodePort',
    otherNames: ['node port', 'NodePort Service'],
    definition:
      'NodePort is a type of Service that opens the same port on every node, by default from 30000 to 32767. ' +
      "A client outside the cluster connects to a node's address and that port.",
    example: 'node-port',
  },
  {
    name: 'LoadBalancer',
    otherNames: ['load balancer', 'LoadBalancer Service'],
    definition:
      'LoadBalancer is a type of Service that asks for a load balancer with an address outside the cluster. ' +
      'A cloud or an add-on has to provide it, or else the address stays pending.',
    example: 'node-port',
  },
  {
    name: 'headless Service',
    otherNames: ['headless'],
    definition:
      'A headless Service has no address of its own, because its clusterIP is None. ' +
      "Its DNS name returns the pods' addresses, so clients connect to a pod directly.",
    example: 'headless',
  },
  {
    name: 'EndpointSlice',
    otherNames: ['endpoint slice'],
    definition:
      "An EndpointSlice lists the addresses of a Service's pods. " +
      'It also records which of them are ready, and kube-proxy writes its rules from that.',
    example: 'wrong-selector',
  },
  {
    name: 'Endpoints',
    otherNames: ['ep'],
    definition:
      "An Endpoints object is the older form of an EndpointSlice, the list of a Service's pods. " +
      'If a Service has no endpoints, usually no ready pod matches its selector.',
    example: 'wrong-selector',
  },
  {
    name: 'DNS',
    otherNames: ['cluster DNS', 'CoreDNS', 'kube-dns'],
    definition:
      "The cluster's DNS turns the name of a Service into its address. " +
      'A pod finds the Service web of its own namespace as web, and that of the namespace shop as web.shop.',
    example: 'other-namespace',
  },
  {
    name: 'Ingress',
    otherNames: ['ing'],
    definition:
      'An Ingress has rules that send web requests from outside to Services, by host name and path. ' +
      'The rules do nothing until an Ingress controller carries them out.',
    example: 'ingress',
  },
  {
    name: 'Ingress controller',
    otherNames: [],
    definition:
      'An Ingress controller reads Ingresses, and sets up a proxy or a load balancer that follows their rules. ' +
      "Kubernetes doesn't come with one running, so you or your cloud provider install it.",
    example: 'ingress',
  },
  {
    name: 'IngressClass',
    otherNames: ['ingress class'],
    definition:
      "An IngressClass names the controller that carries out an Ingress's rules. " +
      'An Ingress chooses its class in ingressClassName, or else gets the default class, if there is one.',
  },
  {
    name: 'NetworkPolicy',
    otherNames: ['netpol', 'network policy'],
    definition:
      'A NetworkPolicy limits the connections to or from a group of pods. ' +
      'Without one, pods can reach each other freely, and it only works if the network plugin enforces it.',
    example: 'network-policy',
  },
  {
    name: 'network plugin',
    otherNames: ['CNI', 'CNI plugin', 'Container Network Interface'],
    definition:
      'A network plugin gives pods their IP addresses, and connects them across nodes. ' +
      'Kubernetes leaves this to an add-on, such as Calico, Cilium or Flannel.',
  },
  {
    name: 'Gateway',
    otherNames: ['gtw', 'Gateway API'],
    definition:
      'A Gateway is an entrance to the cluster, whose routes send requests on to Services. ' +
      "It's part of the Gateway API, a successor to Ingress that is installed as an add-on.",
  },
  {
    name: 'GatewayClass',
    otherNames: ['gateway class'],
    definition:
      'A GatewayClass names the controller that runs a Gateway. ' +
      'Each Gateway chooses its class in gatewayClassName.',
  },
  {
    name: 'HTTPRoute',
    otherNames: ['HTTP route'],
    definition:
      "An HTTPRoute has rules that send a Gateway's web requests to Services. " +
      'It can match host names, paths and headers, and split requests by weight.',
  },
  {
    name: 'GRPCRoute',
    otherNames: ['gRPC route'],
    definition:
      "A GRPCRoute has rules that send a Gateway's gRPC calls to Services. " +
      "It can match a call's service, method and headers.",
  },
  {
    name: 'ReferenceGrant',
    otherNames: ['reference grant'],
    definition:
      'A ReferenceGrant lets routes or Gateways of other namespaces refer to objects in this one. ' +
      "It's created in the namespace of the target, such as a Service or a Secret.",
  },
  {
    name: 'BackendTLSPolicy',
    otherNames: ['backend TLS policy'],
    definition:
      'A BackendTLSPolicy makes Gateways connect to a Service over TLS, and check its certificate. ' +
      'It names the host name to expect, and the certificate authorities to trust.',
  },
  {
    name: 'ServiceCIDR',
    otherNames: ['service CIDR'],
    definition:
      'A ServiceCIDR is a range of IP addresses for Services. ' +
      'You can add another one when the cluster runs out of those addresses.',
  },
  {
    name: 'cloud load balancer',
    otherNames: [],
    definition:
      'A cloud load balancer gives a Service an address outside the cluster. ' +
      'The cloud provider creates it for a Service of type LoadBalancer, and usually charges for it.',
    example: 'ingress',
  },
  {
    name: 'traffic',
    otherNames: [],
    definition:
      "Traffic is the requests to your app, which don't pass through the control plane. " +
      'So running pods can keep answering while the control plane is down.',
    example: 'worker-or-master',
  },
  {
    name: 'visitors',
    otherNames: [],
    definition:
      'Visitors are simulated users, who keep sending requests to your app. ' +
      "They're part of Kubarium, not of Kubernetes.",
    example: 'web',
  },
  {
    name: 'external host',
    otherNames: [],
    stageNoun: 'host',
    definition:
      'An external host is a server outside the cluster that your app calls. ' +
      "Kubernetes doesn't start it or check its health.",
  },
]
