# Kept by hand. `npm run api-data` merges these entries into ../discovery.json.
# The resources of the Gateway API. A group here replaces a generated group of the same name.
- name: gateway.networking.k8s.io
  versions:
    - version: v1
      resources:
        - name: backendtlspolicies
          kind: BackendTLSPolicy
          singularName: backendtlspolicy
          namespaced: true
          verbs: [create, delete, deletecollection, get, list, patch, update, watch]
          shortNames: [btlspolicy]
          categories: [gateway-api]
          subresources:
            - name: status
              kind: BackendTLSPolicy
              namespaced: true
              verbs: [get, patch, update]
        - name: gatewayclasses
          kind: GatewayClass
          singularName: gatewayclass
          namespaced: false
          verbs: [create, delete, deletecollection, get, list, patch, update, watch]
          shortNames: [gc]
          categories: [gateway-api]
          subresources:
            - name: status
              kind: GatewayClass
              namespaced: false
              verbs: [get, patch, update]
        - name: gateways
          kind: Gateway
          singularName: gateway
          namespaced: true
          verbs: [create, delete, deletecollection, get, list, patch, update, watch]
          shortNames: [gtw]
          categories: [gateway-api]
          subresources:
            - name: status
              kind: Gateway
              namespaced: true
              verbs: [get, patch, update]
        - name: grpcroutes
          kind: GRPCRoute
          singularName: grpcroute
          namespaced: true
          verbs: [create, delete, deletecollection, get, list, patch, update, watch]
          categories: [gateway-api]
          subresources:
            - name: status
              kind: GRPCRoute
              namespaced: true
              verbs: [get, patch, update]
        - name: httproutes
          kind: HTTPRoute
          singularName: httproute
          namespaced: true
          verbs: [create, delete, deletecollection, get, list, patch, update, watch]
          categories: [gateway-api]
          subresources:
            - name: status
              kind: HTTPRoute
              namespaced: true
              verbs: [get, patch, update]
        - name: referencegrants
          kind: ReferenceGrant
          singularName: referencegrant
          namespaced: true
          verbs: [create, delete, deletecollection, get, list, patch, update, watch]
          shortNames: [refgrant]
          categories: [gateway-api]
    - version: v1beta1
      resources:
        - name: gatewayclasses
          kind: GatewayClass
          singularName: gatewayclass
          namespaced: false
          verbs: [create, delete, deletecollection, get, list, patch, update, watch]
          shortNames: [gc]
          categories: [gateway-api]
          subresources:
            - name: status
              kind: GatewayClass
              namespaced: false
              verbs: [get, patch, update]
        - name: gateways
          kind: Gateway
          singularName: gateway
          namespaced: true
          verbs: [create, delete, deletecollection, get, list, patch, update, watch]
          shortNames: [gtw]
          categories: [gateway-api]
          subresources:
            - name: status
              kind: Gateway
              namespaced: true
              verbs: [get, patch, update]
        - name: httproutes
          kind: HTTPRoute
          singularName: httproute
          namespaced: true
          verbs: [create, delete, deletecollection, get, list, patch, update, watch]
          categories: [gateway-api]
          subresources:
            - name: status
              kind: HTTPRoute
              namespaced: true
              verbs: [get, patch, update]
        - name: referencegrants
          kind: ReferenceGrant
          singularName: referencegrant
          namespaced: true
          verbs: [create, delete, deletecollection, get, list, patch, update, watch]
          shortNames: [refgrant]
          categories: [gateway-api]
