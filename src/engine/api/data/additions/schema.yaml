# Kept by hand. `npm run api-data` merges these entries into ../schema.json.
# The types of the Gateway API (Apache-2.0), which Kubarium serves like built-in kinds.
io.k8s.networking.gateway.v1.AllowedListeners:
  properties:
    namespaces:
      $ref: "#/definitions/io.k8s.networking.gateway.v1.ListenerNamespaces"
      default: { from: None }
  type: object
io.k8s.networking.gateway.v1.AllowedRoutes:
  properties:
    kinds:
      type: array
      maxItems: 8
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.RouteGroupKind" }
    namespaces:
      $ref: "#/definitions/io.k8s.networking.gateway.v1.RouteNamespaces"
      default: { from: Same }
  type: object
io.k8s.networking.gateway.v1.BackendObjectReference:
  properties:
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
      default: ""
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
      default: Service
    name: { type: string, minLength: 1, maxLength: 253 }
    namespace:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
      minLength: 1
      maxLength: 63
    port: { type: integer, format: int32, minimum: 1, maximum: 65535 }
  required: [name]
  type: object
io.k8s.networking.gateway.v1.BackendTLSPolicy:
  properties:
    apiVersion: { type: string }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta" }
    spec: { $ref: "#/definitions/io.k8s.networking.gateway.v1.BackendTLSPolicySpec" }
    status: { $ref: "#/definitions/io.k8s.networking.gateway.v1.PolicyStatus" }
  required: [spec]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: BackendTLSPolicy
      version: v1
io.k8s.networking.gateway.v1.BackendTLSPolicyList:
  properties:
    apiVersion: { type: string }
    items:
      type: array
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.BackendTLSPolicy" }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta" }
  required: [items]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: BackendTLSPolicyList
      version: v1
io.k8s.networking.gateway.v1.BackendTLSPolicySpec:
  properties:
    options:
      type: object
      maxProperties: 16
      additionalProperties: { type: string, minLength: 0, maxLength: 4096 }
    targetRefs:
      type: array
      minItems: 1
      maxItems: 16
      x-kubernetes-list-type: atomic
      items:
        {
          $ref: "#/definitions/io.k8s.networking.gateway.v1.LocalPolicyTargetReferenceWithSectionName",
        }
    validation: { $ref: "#/definitions/io.k8s.networking.gateway.v1.BackendTLSPolicyValidation" }
  required: [targetRefs, validation]
  type: object
io.k8s.networking.gateway.v1.BackendTLSPolicyValidation:
  properties:
    caCertificateRefs:
      type: array
      maxItems: 8
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.LocalObjectReference" }
    hostname:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      minLength: 1
      maxLength: 253
    subjectAltNames:
      type: array
      maxItems: 5
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.SubjectAltName" }
    wellKnownCACertificates:
      type: string
      pattern: ^(System|([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)?/([A-Za-z0-9][-A-Za-z0-9_.]{0,61})?[A-Za-z0-9]))$
      minLength: 1
      maxLength: 253
  required: [hostname]
  type: object
io.k8s.networking.gateway.v1.Fraction:
  properties:
    denominator: { type: integer, format: int32, minimum: 1, default: 100 }
    numerator: { type: integer, format: int32, minimum: 0 }
  required: [numerator]
  type: object
io.k8s.networking.gateway.v1.FrontendTLSConfig:
  properties:
    default: { $ref: "#/definitions/io.k8s.networking.gateway.v1.TLSConfig" }
    perPort:
      type: array
      maxItems: 64
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [port]
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.TLSPortConfig" }
  required: [default]
  type: object
io.k8s.networking.gateway.v1.FrontendTLSValidation:
  properties:
    caCertificateRefs:
      type: array
      minItems: 1
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ObjectReference" }
    mode:
      type: string
      enum: [AllowValidOnly, AllowInsecureFallback]
      default: AllowValidOnly
  required: [caCertificateRefs]
  type: object
io.k8s.networking.gateway.v1.GRPCBackendRef:
  properties:
    filters:
      type: array
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GRPCRouteFilter" }
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
      default: ""
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
      default: Service
    name: { type: string, minLength: 1, maxLength: 253 }
    namespace:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
      minLength: 1
      maxLength: 63
    port: { type: integer, format: int32, minimum: 1, maximum: 65535 }
    weight:
      type: integer
      format: int32
      minimum: 0
      maximum: 1000000
      default: 1
  required: [name]
  type: object
io.k8s.networking.gateway.v1.GRPCHeaderMatch:
  properties:
    name:
      type: string
      pattern: ^[A-Za-z0-9!#$%&'*+\-.^_\x60|~]+$
      minLength: 1
      maxLength: 256
    type:
      type: string
      enum: [Exact, RegularExpression]
      default: Exact
    value: { type: string, minLength: 1, maxLength: 4096 }
  required: [name, value]
  type: object
io.k8s.networking.gateway.v1.GRPCMethodMatch:
  properties:
    method: { type: string, maxLength: 1024 }
    service: { type: string, maxLength: 1024 }
    type:
      type: string
      enum: [Exact, RegularExpression]
      default: Exact
  type: object
io.k8s.networking.gateway.v1.GRPCRoute:
  properties:
    apiVersion: { type: string }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta" }
    spec: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GRPCRouteSpec" }
    status: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GRPCRouteStatus" }
  required: [spec]
  type: object
  x-kubernetes-group-version-kind:
    - { group: gateway.networking.k8s.io, kind: GRPCRoute, version: v1 }
io.k8s.networking.gateway.v1.GRPCRouteFilter:
  properties:
    extensionRef: { $ref: "#/definitions/io.k8s.networking.gateway.v1.LocalObjectReference" }
    requestHeaderModifier: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPHeaderFilter" }
    requestMirror: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRequestMirrorFilter" }
    responseHeaderModifier: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPHeaderFilter" }
    type:
      type: string
      enum: [ResponseHeaderModifier, RequestHeaderModifier, RequestMirror, ExtensionRef]
  required: [type]
  type: object
io.k8s.networking.gateway.v1.GRPCRouteList:
  properties:
    apiVersion: { type: string }
    items:
      type: array
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GRPCRoute" }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta" }
  required: [items]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: GRPCRouteList
      version: v1
io.k8s.networking.gateway.v1.GRPCRouteMatch:
  properties:
    headers:
      type: array
      maxItems: 16
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GRPCHeaderMatch" }
    method: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GRPCMethodMatch" }
  type: object
io.k8s.networking.gateway.v1.GRPCRouteRule:
  properties:
    backendRefs:
      type: array
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GRPCBackendRef" }
    filters:
      type: array
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GRPCRouteFilter" }
    matches:
      type: array
      maxItems: 64
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GRPCRouteMatch" }
    name:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      minLength: 1
      maxLength: 253
  type: object
io.k8s.networking.gateway.v1.GRPCRouteSpec:
  properties:
    hostnames:
      type: array
      maxItems: 16
      x-kubernetes-list-type: atomic
      items:
        type: string
        pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
        minLength: 1
        maxLength: 253
    parentRefs:
      type: array
      maxItems: 32
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ParentReference" }
    rules:
      type: array
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GRPCRouteRule" }
  type: object
io.k8s.networking.gateway.v1.GRPCRouteStatus:
  properties:
    parents:
      type: array
      maxItems: 32
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.RouteParentStatus" }
  required: [parents]
  type: object
io.k8s.networking.gateway.v1.Gateway:
  properties:
    apiVersion: { type: string }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta" }
    spec: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewaySpec" }
    status:
      $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewayStatus"
      default:
        conditions:
          - lastTransitionTime: 1970-01-01T00:00:00Z
            message: Waiting for controller
            reason: Pending
            status: Unknown
            type: Accepted
          - lastTransitionTime: 1970-01-01T00:00:00Z
            message: Waiting for controller
            reason: Pending
            status: Unknown
            type: Programmed
  required: [spec]
  type: object
  x-kubernetes-group-version-kind:
    [{ group: gateway.networking.k8s.io, kind: Gateway, version: v1 }]
io.k8s.networking.gateway.v1.GatewayBackendTLS:
  properties:
    clientCertificateRef:
      { $ref: "#/definitions/io.k8s.networking.gateway.v1.SecretObjectReference" }
  type: object
io.k8s.networking.gateway.v1.GatewayClass:
  properties:
    apiVersion: { type: string }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta" }
    spec: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewayClassSpec" }
    status:
      $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewayClassStatus"
      default:
        conditions:
          - lastTransitionTime: 1970-01-01T00:00:00Z
            message: Waiting for controller
            reason: Pending
            status: Unknown
            type: Accepted
  required: [spec]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: GatewayClass
      version: v1
io.k8s.networking.gateway.v1.GatewayClassList:
  properties:
    apiVersion: { type: string }
    items:
      type: array
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewayClass" }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta" }
  required: [items]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: GatewayClassList
      version: v1
io.k8s.networking.gateway.v1.GatewayClassSpec:
  properties:
    controllerName:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&'()*+,;=:]+$
      minLength: 1
      maxLength: 253
    description: { type: string, maxLength: 64 }
    parametersRef: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ParametersReference" }
  required: [controllerName]
  type: object
io.k8s.networking.gateway.v1.GatewayClassStatus:
  properties:
    conditions:
      type: array
      maxItems: 8
      default:
        - lastTransitionTime: 1970-01-01T00:00:00Z
          message: Waiting for controller
          reason: Pending
          status: Unknown
          type: Accepted
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [type]
      items: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.Condition" }
    supportedFeatures:
      type: array
      maxItems: 64
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.SupportedFeature" }
  type: object
io.k8s.networking.gateway.v1.GatewayInfrastructure:
  properties:
    annotations:
      type: object
      maxProperties: 16
      additionalProperties: { type: string, minLength: 0, maxLength: 4096 }
    labels:
      type: object
      maxProperties: 8
      additionalProperties:
        type: string
        pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
        minLength: 0
        maxLength: 63
    parametersRef: { $ref: "#/definitions/io.k8s.networking.gateway.v1.LocalParametersReference" }
  type: object
io.k8s.networking.gateway.v1.GatewayList:
  properties:
    apiVersion: { type: string }
    items:
      type: array
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.Gateway" }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta" }
  required: [items]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: GatewayList
      version: v1
io.k8s.networking.gateway.v1.GatewaySpec:
  properties:
    addresses:
      type: array
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewaySpecAddress" }
    allowedListeners: { $ref: "#/definitions/io.k8s.networking.gateway.v1.AllowedListeners" }
    gatewayClassName: { type: string, minLength: 1, maxLength: 253 }
    infrastructure: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewayInfrastructure" }
    listeners:
      type: array
      minItems: 1
      maxItems: 64
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.Listener" }
    tls: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewayTLSConfig" }
  required: [gatewayClassName, listeners]
  type: object
io.k8s.networking.gateway.v1.GatewaySpecAddress:
  properties:
    type:
      type: string
      pattern: ^Hostname|IPAddress|NamedAddress|[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&'()*+,;=:]+$
      minLength: 1
      maxLength: 253
      default: IPAddress
    value: { type: string, maxLength: 253 }
  type: object
io.k8s.networking.gateway.v1.GatewayStatus:
  properties:
    addresses:
      type: array
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewayStatusAddress" }
    attachedListenerSets: { type: integer, format: int32 }
    conditions:
      type: array
      maxItems: 8
      default:
        - lastTransitionTime: 1970-01-01T00:00:00Z
          message: Waiting for controller
          reason: Pending
          status: Unknown
          type: Accepted
        - lastTransitionTime: 1970-01-01T00:00:00Z
          message: Waiting for controller
          reason: Pending
          status: Unknown
          type: Programmed
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [type]
      items: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.Condition" }
    listeners:
      type: array
      maxItems: 64
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ListenerStatus" }
  type: object
io.k8s.networking.gateway.v1.GatewayStatusAddress:
  properties:
    type:
      type: string
      pattern: ^Hostname|IPAddress|NamedAddress|[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&'()*+,;=:]+$
      minLength: 1
      maxLength: 253
      default: IPAddress
    value: { type: string, minLength: 1, maxLength: 253 }
  required: [value]
  type: object
io.k8s.networking.gateway.v1.GatewayTLSConfig:
  properties:
    backend: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewayBackendTLS" }
    frontend: { $ref: "#/definitions/io.k8s.networking.gateway.v1.FrontendTLSConfig" }
  type: object
io.k8s.networking.gateway.v1.HTTPBackendRef:
  properties:
    filters:
      type: array
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRouteFilter" }
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
      default: ""
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
      default: Service
    name: { type: string, minLength: 1, maxLength: 253 }
    namespace:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
      minLength: 1
      maxLength: 63
    port: { type: integer, format: int32, minimum: 1, maximum: 65535 }
    weight:
      type: integer
      format: int32
      minimum: 0
      maximum: 1000000
      default: 1
  required: [name]
  type: object
io.k8s.networking.gateway.v1.HTTPCORSFilter:
  properties:
    allowCredentials: { type: boolean }
    allowHeaders:
      type: array
      maxItems: 64
      x-kubernetes-list-type: set
      items:
        type: string
        pattern: ^[A-Za-z0-9!#$%&'*+\-.^_\x60|~]+$
        minLength: 1
        maxLength: 256
    allowMethods:
      type: array
      maxItems: 9
      x-kubernetes-list-type: set
      items:
        type: string
        enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH, "*"]
    allowOrigins:
      type: array
      maxItems: 64
      x-kubernetes-list-type: set
      items:
        type: string
        pattern: (^\*$)|(^(http(s)?):\/\/(((\*\.)?([a-zA-Z0-9\-]+\.)*[a-zA-Z0-9-]+|\*)(:([0-9]{1,5}))?)$)
        minLength: 1
        maxLength: 253
    exposeHeaders:
      type: array
      maxItems: 64
      x-kubernetes-list-type: set
      items:
        type: string
        pattern: ^[A-Za-z0-9!#$%&'*+\-.^_\x60|~]+$
        minLength: 1
        maxLength: 256
    maxAge: { type: integer, format: int32, minimum: 1, default: 5 }
  type: object
io.k8s.networking.gateway.v1.HTTPHeader:
  properties:
    name:
      type: string
      pattern: ^[A-Za-z0-9!#$%&'*+\-.^_\x60|~]+$
      minLength: 1
      maxLength: 256
    value: { type: string, minLength: 1, maxLength: 4096 }
  required: [name, value]
  type: object
io.k8s.networking.gateway.v1.HTTPHeaderFilter:
  properties:
    add:
      type: array
      maxItems: 16
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPHeader" }
    remove:
      type: array
      maxItems: 16
      x-kubernetes-list-type: set
      items: { type: string }
    set:
      type: array
      maxItems: 16
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPHeader" }
  type: object
io.k8s.networking.gateway.v1.HTTPHeaderMatch:
  properties:
    name:
      type: string
      pattern: ^[A-Za-z0-9!#$%&'*+\-.^_\x60|~]+$
      minLength: 1
      maxLength: 256
    type:
      type: string
      enum: [Exact, RegularExpression]
      default: Exact
    value: { type: string, minLength: 1, maxLength: 4096 }
  required: [name, value]
  type: object
io.k8s.networking.gateway.v1.HTTPPathMatch:
  properties:
    type:
      type: string
      enum: [Exact, PathPrefix, RegularExpression]
      default: PathPrefix
    value: { type: string, maxLength: 1024, default: / }
  type: object
io.k8s.networking.gateway.v1.HTTPPathModifier:
  properties:
    replaceFullPath: { type: string, maxLength: 1024 }
    replacePrefixMatch: { type: string, maxLength: 1024 }
    type: { type: string, enum: [ReplaceFullPath, ReplacePrefixMatch] }
  required: [type]
  type: object
io.k8s.networking.gateway.v1.HTTPQueryParamMatch:
  properties:
    name:
      type: string
      pattern: ^[A-Za-z0-9!#$%&'*+\-.^_\x60|~]+$
      minLength: 1
      maxLength: 256
    type:
      type: string
      enum: [Exact, RegularExpression]
      default: Exact
    value: { type: string, minLength: 1, maxLength: 1024 }
  required: [name, value]
  type: object
io.k8s.networking.gateway.v1.HTTPRequestMirrorFilter:
  properties:
    backendRef: { $ref: "#/definitions/io.k8s.networking.gateway.v1.BackendObjectReference" }
    fraction: { $ref: "#/definitions/io.k8s.networking.gateway.v1.Fraction" }
    percent: { type: integer, format: int32, minimum: 0, maximum: 100 }
  required: [backendRef]
  type: object
io.k8s.networking.gateway.v1.HTTPRequestRedirectFilter:
  properties:
    hostname:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      minLength: 1
      maxLength: 253
    path: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPPathModifier" }
    port: { type: integer, format: int32, minimum: 1, maximum: 65535 }
    scheme: { type: string, enum: [http, https] }
    statusCode: { type: integer, enum: [301, 302, 303, 307, 308], default: 302 }
  type: object
io.k8s.networking.gateway.v1.HTTPRoute:
  properties:
    apiVersion: { type: string }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta" }
    spec: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRouteSpec" }
    status: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRouteStatus" }
  required: [spec]
  type: object
  x-kubernetes-group-version-kind:
    - { group: gateway.networking.k8s.io, kind: HTTPRoute, version: v1 }
io.k8s.networking.gateway.v1.HTTPRouteFilter:
  properties:
    cors: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPCORSFilter" }
    extensionRef: { $ref: "#/definitions/io.k8s.networking.gateway.v1.LocalObjectReference" }
    requestHeaderModifier: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPHeaderFilter" }
    requestMirror: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRequestMirrorFilter" }
    requestRedirect:
      { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRequestRedirectFilter" }
    responseHeaderModifier: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPHeaderFilter" }
    type:
      type: string
      enum:
        [
          RequestHeaderModifier,
          ResponseHeaderModifier,
          RequestMirror,
          RequestRedirect,
          URLRewrite,
          ExtensionRef,
          CORS,
        ]
    urlRewrite: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPURLRewriteFilter" }
  required: [type]
  type: object
io.k8s.networking.gateway.v1.HTTPRouteList:
  properties:
    apiVersion: { type: string }
    items:
      type: array
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRoute" }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta" }
  required: [items]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: HTTPRouteList
      version: v1
io.k8s.networking.gateway.v1.HTTPRouteMatch:
  properties:
    headers:
      type: array
      maxItems: 16
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPHeaderMatch" }
    method:
      type: string
      enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]
    path:
      $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPPathMatch"
      default: { type: PathPrefix, value: / }
    queryParams:
      type: array
      maxItems: 16
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPQueryParamMatch" }
  type: object
io.k8s.networking.gateway.v1.HTTPRouteRule:
  properties:
    backendRefs:
      type: array
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPBackendRef" }
    filters:
      type: array
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRouteFilter" }
    matches:
      type: array
      maxItems: 64
      default: [{ path: { type: PathPrefix, value: / } }]
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRouteMatch" }
    name:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      minLength: 1
      maxLength: 253
    timeouts: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRouteTimeouts" }
  type: object
io.k8s.networking.gateway.v1.HTTPRouteSpec:
  properties:
    hostnames:
      type: array
      maxItems: 16
      x-kubernetes-list-type: atomic
      items:
        type: string
        pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
        minLength: 1
        maxLength: 253
    parentRefs:
      type: array
      maxItems: 32
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ParentReference" }
    rules:
      type: array
      minItems: 1
      maxItems: 16
      default: [{ matches: [{ path: { type: PathPrefix, value: / } }] }]
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRouteRule" }
  type: object
io.k8s.networking.gateway.v1.HTTPRouteStatus:
  properties:
    parents:
      type: array
      maxItems: 32
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.RouteParentStatus" }
  required: [parents]
  type: object
io.k8s.networking.gateway.v1.HTTPRouteTimeouts:
  properties:
    backendRequest: { type: string, pattern: "^([0-9]{1,5}(h|m|s|ms)){1,4}$" }
    request: { type: string, pattern: "^([0-9]{1,5}(h|m|s|ms)){1,4}$" }
  type: object
io.k8s.networking.gateway.v1.HTTPURLRewriteFilter:
  properties:
    hostname:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      minLength: 1
      maxLength: 253
    path: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPPathModifier" }
  type: object
io.k8s.networking.gateway.v1.Listener:
  properties:
    allowedRoutes:
      $ref: "#/definitions/io.k8s.networking.gateway.v1.AllowedRoutes"
      default: { namespaces: { from: Same } }
    hostname:
      type: string
      pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      minLength: 1
      maxLength: 253
    name:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      minLength: 1
      maxLength: 253
    port: { type: integer, format: int32, minimum: 1, maximum: 65535 }
    protocol:
      type: string
      pattern: ^[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?$|[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9]+$
      minLength: 1
      maxLength: 255
    tls: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ListenerTLSConfig" }
  required: [name, port, protocol]
  type: object
io.k8s.networking.gateway.v1.ListenerNamespaces:
  properties:
    from:
      type: string
      enum: [All, Selector, Same, None]
      default: None
    selector: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector" }
  type: object
io.k8s.networking.gateway.v1.ListenerStatus:
  properties:
    attachedRoutes: { type: integer, format: int32 }
    conditions:
      type: array
      maxItems: 8
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [type]
      items: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.Condition" }
    name:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      minLength: 1
      maxLength: 253
    supportedKinds:
      type: array
      maxItems: 8
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.RouteGroupKind" }
  required: [attachedRoutes, conditions, name]
  type: object
io.k8s.networking.gateway.v1.ListenerTLSConfig:
  properties:
    certificateRefs:
      type: array
      maxItems: 64
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.SecretObjectReference" }
    mode:
      type: string
      enum: [Terminate, Passthrough]
      default: Terminate
    options:
      type: object
      maxProperties: 16
      additionalProperties: { type: string, minLength: 0, maxLength: 4096 }
  type: object
io.k8s.networking.gateway.v1.LocalObjectReference:
  properties:
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
    name: { type: string, minLength: 1, maxLength: 253 }
  required: [group, kind, name]
  type: object
io.k8s.networking.gateway.v1.LocalParametersReference:
  properties:
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
    name: { type: string, minLength: 1, maxLength: 253 }
  required: [group, kind, name]
  type: object
io.k8s.networking.gateway.v1.LocalPolicyTargetReferenceWithSectionName:
  properties:
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
    name: { type: string, minLength: 1, maxLength: 253 }
    sectionName:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      minLength: 1
      maxLength: 253
  required: [group, kind, name]
  type: object
io.k8s.networking.gateway.v1.ObjectReference:
  properties:
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
    name: { type: string, minLength: 1, maxLength: 253 }
    namespace:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
      minLength: 1
      maxLength: 63
  required: [group, kind, name]
  type: object
io.k8s.networking.gateway.v1.ParametersReference:
  properties:
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
    name: { type: string, minLength: 1, maxLength: 253 }
    namespace:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
      minLength: 1
      maxLength: 63
  required: [group, kind, name]
  type: object
io.k8s.networking.gateway.v1.ParentReference:
  properties:
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
      default: gateway.networking.k8s.io
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
      default: Gateway
    name: { type: string, minLength: 1, maxLength: 253 }
    namespace:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
      minLength: 1
      maxLength: 63
    port: { type: integer, format: int32, minimum: 1, maximum: 65535 }
    sectionName:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      minLength: 1
      maxLength: 253
  required: [name]
  type: object
io.k8s.networking.gateway.v1.PolicyAncestorStatus:
  properties:
    ancestorRef: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ParentReference" }
    conditions:
      type: array
      minItems: 1
      maxItems: 8
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [type]
      items: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.Condition" }
    controllerName:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&'()*+,;=:]+$
      minLength: 1
      maxLength: 253
  required: [ancestorRef, conditions, controllerName]
  type: object
io.k8s.networking.gateway.v1.PolicyStatus:
  properties:
    ancestors:
      type: array
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.PolicyAncestorStatus" }
  required: [ancestors]
  type: object
io.k8s.networking.gateway.v1.ReferenceGrant:
  properties:
    apiVersion: { type: string }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta" }
    spec: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ReferenceGrantSpec" }
  required: [spec]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: ReferenceGrant
      version: v1
io.k8s.networking.gateway.v1.ReferenceGrantFrom:
  properties:
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
    namespace:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
      minLength: 1
      maxLength: 63
  required: [group, kind, namespace]
  type: object
io.k8s.networking.gateway.v1.ReferenceGrantList:
  properties:
    apiVersion: { type: string }
    items:
      type: array
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ReferenceGrant" }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta" }
  required: [items]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: ReferenceGrantList
      version: v1
io.k8s.networking.gateway.v1.ReferenceGrantSpec:
  properties:
    from:
      type: array
      minItems: 1
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ReferenceGrantFrom" }
    to:
      type: array
      minItems: 1
      maxItems: 16
      x-kubernetes-list-type: atomic
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ReferenceGrantTo" }
  required: [from, to]
  type: object
io.k8s.networking.gateway.v1.ReferenceGrantTo:
  properties:
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
    name: { type: string, minLength: 1, maxLength: 253 }
  required: [group, kind]
  type: object
io.k8s.networking.gateway.v1.RouteGroupKind:
  properties:
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
      default: gateway.networking.k8s.io
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
  required: [kind]
  type: object
io.k8s.networking.gateway.v1.RouteNamespaces:
  properties:
    from: { type: string, enum: [All, Selector, Same], default: Same }
    selector: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector" }
  type: object
io.k8s.networking.gateway.v1.RouteParentStatus:
  properties:
    conditions:
      type: array
      minItems: 1
      maxItems: 8
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [type]
      items: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.Condition" }
    controllerName:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&'()*+,;=:]+$
      minLength: 1
      maxLength: 253
    parentRef: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ParentReference" }
  required: [conditions, controllerName, parentRef]
  type: object
io.k8s.networking.gateway.v1.SecretObjectReference:
  properties:
    group:
      type: string
      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      maxLength: 253
      default: ""
    kind:
      type: string
      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
      minLength: 1
      maxLength: 63
      default: Secret
    name: { type: string, minLength: 1, maxLength: 253 }
    namespace:
      type: string
      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
      minLength: 1
      maxLength: 63
  required: [name]
  type: object
io.k8s.networking.gateway.v1.SubjectAltName:
  properties:
    hostname:
      type: string
      pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
      minLength: 1
      maxLength: 253
    type: { type: string, enum: [Hostname, URI] }
    uri:
      type: string
      pattern: ^(([^:/?#]+):)(//([^/?#]*))([^?#]*)(\?([^#]*))?(#(.*))?
      minLength: 1
      maxLength: 253
  required: [type]
  type: object
io.k8s.networking.gateway.v1.SupportedFeature:
  properties: { name: { type: string } }
  required: [name]
  type: object
io.k8s.networking.gateway.v1.TLSConfig:
  properties:
    validation: { $ref: "#/definitions/io.k8s.networking.gateway.v1.FrontendTLSValidation" }
  type: object
io.k8s.networking.gateway.v1.TLSPortConfig:
  properties:
    port: { type: integer, format: int32, minimum: 1, maximum: 65535 }
    tls: { $ref: "#/definitions/io.k8s.networking.gateway.v1.TLSConfig" }
  required: [port, tls]
  type: object
io.k8s.networking.gateway.v1beta1.Gateway:
  properties:
    apiVersion: { type: string }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta" }
    spec: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewaySpec" }
    status:
      $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewayStatus"
      default:
        conditions:
          - lastTransitionTime: 1970-01-01T00:00:00Z
            message: Waiting for controller
            reason: Pending
            status: Unknown
            type: Accepted
          - lastTransitionTime: 1970-01-01T00:00:00Z
            message: Waiting for controller
            reason: Pending
            status: Unknown
            type: Programmed
  required: [spec]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: Gateway
      version: v1beta1
io.k8s.networking.gateway.v1beta1.GatewayClass:
  properties:
    apiVersion: { type: string }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta" }
    spec: { $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewayClassSpec" }
    status:
      $ref: "#/definitions/io.k8s.networking.gateway.v1.GatewayClassStatus"
      default:
        conditions:
          - lastTransitionTime: 1970-01-01T00:00:00Z
            message: Waiting for controller
            reason: Pending
            status: Unknown
            type: Accepted
  required: [spec]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: GatewayClass
      version: v1beta1
io.k8s.networking.gateway.v1beta1.GatewayClassList:
  properties:
    apiVersion: { type: string }
    items:
      type: array
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1beta1.GatewayClass" }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta" }
  required: [items]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: GatewayClassList
      version: v1beta1
io.k8s.networking.gateway.v1beta1.GatewayList:
  properties:
    apiVersion: { type: string }
    items:
      type: array
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1beta1.Gateway" }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta" }
  required: [items]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: GatewayList
      version: v1beta1
io.k8s.networking.gateway.v1beta1.HTTPRoute:
  properties:
    apiVersion: { type: string }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta" }
    spec: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRouteSpec" }
    status: { $ref: "#/definitions/io.k8s.networking.gateway.v1.HTTPRouteStatus" }
  required: [spec]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: HTTPRoute
      version: v1beta1
io.k8s.networking.gateway.v1beta1.HTTPRouteList:
  properties:
    apiVersion: { type: string }
    items:
      type: array
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1beta1.HTTPRoute" }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta" }
  required: [items]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: HTTPRouteList
      version: v1beta1
io.k8s.networking.gateway.v1beta1.ReferenceGrant:
  properties:
    apiVersion: { type: string }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta" }
    spec: { $ref: "#/definitions/io.k8s.networking.gateway.v1.ReferenceGrantSpec" }
  required: [spec]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: ReferenceGrant
      version: v1beta1
io.k8s.networking.gateway.v1beta1.ReferenceGrantList:
  properties:
    apiVersion: { type: string }
    items:
      type: array
      items: { $ref: "#/definitions/io.k8s.networking.gateway.v1beta1.ReferenceGrant" }
    kind: { type: string }
    metadata: { $ref: "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta" }
  required: [items]
  type: object
  x-kubernetes-group-version-kind:
    - group: gateway.networking.k8s.io
      kind: ReferenceGrantList
      version: v1beta1
