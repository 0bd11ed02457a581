/** The type of a flag's value. A boolean flag needs no argument. */
export type FlagKind = 'boolean' | 'integer' | 'decimal' | 'duration' | 'address' | 'text'

/**
 * The flags that each component accepts, as whitespace-separated names grouped by the type of their
 * value.
 */
export const knownFlags: {
  readonly [program: string]: { readonly [kind in FlagKind]?: string }
} = {
  'kube-apiserver': {
    boolean: `
      aggregator-reject-forwarding-redirect allow-privileged anonymous-auth
      audit-log-batch-throttle-enable audit-log-compress audit-log-truncate-enabled
      audit-webhook-batch-throttle-enable audit-webhook-truncate-enabled contention-profiling
      disable-http2-serving emulation-forward-compatible enable-aggregator-routing
      enable-bootstrap-token-auth enable-garbage-collector enable-logs-handler
      enable-priority-and-fairness encryption-provider-config-automatic-reload help
      log-json-split-stream log-text-split-stream permit-address-sharing permit-port-sharing
      profiling runtime-config-emulation-forward-compatible
      service-account-extend-token-expiration service-account-lookup shutdown-send-retry-after
      watch-cache
    `,
    integer: `
      apiserver-count audit-log-batch-buffer-size audit-log-batch-max-size
      audit-log-batch-throttle-burst audit-log-maxage audit-log-maxbackup audit-log-maxsize
      audit-log-truncate-max-batch-size audit-log-truncate-max-event-size
      audit-webhook-batch-buffer-size audit-webhook-batch-max-size
      audit-webhook-batch-throttle-burst audit-webhook-truncate-max-batch-size
      audit-webhook-truncate-max-event-size default-not-ready-toleration-seconds
      default-unreachable-toleration-seconds default-watch-cache-size delete-collection-workers
      http2-max-streams-per-connection kubelet-port kubelet-read-only-port
      kubernetes-service-node-port lease-reuse-duration-seconds max-connection-bytes-per-sec
      max-mutating-requests-inflight max-requests-inflight min-request-timeout secure-port
    `,
    decimal: `
      audit-log-batch-throttle-qps audit-webhook-batch-throttle-qps goaway-chance
    `,
    duration: `
      audit-log-batch-max-wait audit-webhook-batch-initial-backoff audit-webhook-batch-max-wait
      audit-webhook-initial-backoff authentication-token-webhook-cache-ttl
      authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl
      coordinated-leadership-lease-duration coordinated-leadership-renew-deadline
      coordinated-leadership-retry-period etcd-compaction-interval etcd-count-metric-poll-period
      etcd-db-metric-poll-interval etcd-healthcheck-timeout etcd-readycheck-timeout event-ttl
      kubelet-timeout livez-grace-period log-flush-frequency request-timeout
      service-account-max-token-expiration shutdown-delay-duration
      shutdown-watch-termination-grace-period storage-initialization-timeout
    `,
    address: `
      advertise-address bind-address
    `,
    text: `
      admission-control admission-control-config-file allow-metric-labels
      allow-metric-labels-manifest api-audiences audit-log-format audit-log-mode audit-log-path
      audit-log-version audit-policy-file audit-webhook-config-file audit-webhook-mode
      audit-webhook-version authentication-config authentication-token-webhook-config-file
      authentication-token-webhook-version authorization-config authorization-mode
      authorization-policy-file authorization-webhook-config-file authorization-webhook-version
      cert-dir client-ca-file cors-allowed-origins debug-socket-path disable-admission-plugins
      disabled-metrics egress-selector-config-file emulated-version enable-admission-plugins
      encryption-provider-config endpoint-reconciler-type etcd-cafile etcd-certfile etcd-keyfile
      etcd-prefix etcd-servers etcd-servers-overrides external-hostname feature-gates
      kubelet-certificate-authority kubelet-client-certificate kubelet-client-key
      kubelet-preferred-address-types log-json-info-buffer-size log-text-info-buffer-size
      logging-format min-compatibility-version oidc-ca-file oidc-client-id oidc-groups-claim
      oidc-groups-prefix oidc-issuer-url oidc-required-claim oidc-signing-algs oidc-username-claim
      oidc-username-prefix peer-advertise-ip peer-advertise-port peer-ca-file proxy-client-cert-file
      proxy-client-key-file requestheader-allowed-names requestheader-client-ca-file
      requestheader-extra-headers-prefix requestheader-group-headers requestheader-uid-headers
      requestheader-username-headers runtime-config service-account-issuer service-account-jwks-uri
      service-account-key-file service-account-signing-endpoint service-account-signing-key-file
      service-cluster-ip-range service-node-port-range show-hidden-metrics-for-version
      storage-backend storage-media-type strict-transport-security-directives tls-cert-file
      tls-cipher-suites tls-curve-preferences tls-min-version tls-private-key-file tls-sni-cert-key
      token-auth-file tracing-config-file version vmodule watch-cache-sizes
    `,
  },
  'kube-controller-manager': {
    boolean: `
      allocate-node-cidrs allow-untagged-cloud authentication-skip-lookup
      authentication-tolerate-lookup-failure configure-cloud-routes contention-profiling
      disable-attach-detach-reconcile-sync disable-force-detach-on-timeout disable-http2-serving
      enable-dynamic-provisioning enable-garbage-collector enable-hostpath-provisioner
      enable-leader-migration help leader-elect log-json-split-stream log-text-split-stream
      permit-address-sharing permit-port-sharing profiling use-service-account-credentials
    `,
    integer: `
      concurrent-cron-job-syncs concurrent-daemonset-syncs concurrent-deployment-syncs
      concurrent-device-taint-eviction-syncs concurrent-endpoint-syncs
      concurrent-ephemeralvolume-syncs concurrent-gc-syncs
      concurrent-horizontal-pod-autoscaler-syncs concurrent-job-syncs concurrent-namespace-syncs
      concurrent-rc-syncs concurrent-replicaset-syncs concurrent-resource-quota-syncs
      concurrent-resourceclaim-syncs concurrent-service-endpoint-syncs concurrent-service-syncs
      concurrent-serviceaccount-token-syncs concurrent-statefulset-syncs
      concurrent-ttl-after-finished-syncs concurrent-validating-admission-policy-status-syncs
      http2-max-streams-per-connection kube-api-burst large-cluster-size-threshold
      max-endpoints-per-slice mirroring-concurrent-service-endpoint-syncs
      mirroring-max-endpoints-per-subset node-cidr-mask-size node-cidr-mask-size-ipv4
      node-cidr-mask-size-ipv6 pv-recycler-increment-timeout-nfs
      pv-recycler-minimum-timeout-hostpath pv-recycler-minimum-timeout-nfs
      pv-recycler-timeout-increment-hostpath secure-port terminated-pod-gc-threshold
    `,
    decimal: `
      horizontal-pod-autoscaler-tolerance kube-api-qps node-eviction-rate
      secondary-node-eviction-rate unhealthy-zone-threshold
    `,
    duration: `
      attach-detach-reconcile-sync-period authentication-token-webhook-cache-ttl
      authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl
      cluster-signing-duration controller-shutdown-timeout controller-start-interval
      endpoint-updates-batch-period endpointslice-updates-batch-period
      horizontal-pod-autoscaler-cpu-initialization-period
      horizontal-pod-autoscaler-downscale-stabilization
      horizontal-pod-autoscaler-initial-readiness-delay horizontal-pod-autoscaler-sync-period
      leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period
      legacy-service-account-token-clean-up-period log-flush-frequency min-resync-period
      mirroring-endpointslice-updates-batch-period namespace-sync-period node-monitor-grace-period
      node-monitor-period node-startup-grace-period node-sync-period pvclaimbinder-sync-period
      resource-quota-sync-period route-reconciliation-period
    `,
    address: `
      bind-address
    `,
    text: `
      allow-metric-labels allow-metric-labels-manifest authentication-kubeconfig
      authorization-always-allow-paths authorization-kubeconfig cert-dir cidr-allocator-type
      client-ca-file cloud-config cloud-provider cluster-cidr cluster-name cluster-signing-cert-file
      cluster-signing-key-file cluster-signing-kube-apiserver-client-cert-file
      cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-cert-file
      cluster-signing-kubelet-client-key-file cluster-signing-kubelet-serving-cert-file
      cluster-signing-kubelet-serving-key-file cluster-signing-legacy-unknown-cert-file
      cluster-signing-legacy-unknown-key-file controllers disabled-metrics emulated-version
      external-cloud-volume-plugin feature-gates flex-volume-plugin-dir kube-api-content-type
      kubeconfig leader-elect-resource-lock leader-elect-resource-name
      leader-elect-resource-namespace leader-migration-config log-json-info-buffer-size
      log-text-info-buffer-size logging-format master min-compatibility-version
      pv-recycler-pod-template-filepath-hostpath pv-recycler-pod-template-filepath-nfs
      requestheader-allowed-names requestheader-client-ca-file requestheader-extra-headers-prefix
      requestheader-group-headers requestheader-uid-headers requestheader-username-headers
      root-ca-file service-account-private-key-file service-cluster-ip-range
      show-hidden-metrics-for-version tls-cert-file tls-cipher-suites tls-curve-preferences
      tls-min-version tls-private-key-file tls-sni-cert-key version vmodule
    `,
  },
  'cloud-controller-manager': {
    boolean: `
      allocate-node-cidrs authentication-skip-lookup authentication-tolerate-lookup-failure
      configure-cloud-routes contention-profiling disable-http2-serving enable-leader-migration
      help leader-elect log-text-split-stream permit-address-sharing permit-port-sharing profiling
      use-service-account-credentials
    `,
    integer: `
      concurrent-node-syncs concurrent-service-syncs http2-max-streams-per-connection
      kube-api-burst secure-port webhook-port
    `,
    decimal: `
      kube-api-qps
    `,
    duration: `
      authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
      authorization-webhook-cache-unauthorized-ttl controller-start-interval
      leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period
      log-flush-frequency min-resync-period node-monitor-period node-status-update-frequency
      node-sync-period route-reconciliation-period
    `,
    address: `
      bind-address webhook-bind-address
    `,
    text: `
      allow-metric-labels allow-metric-labels-manifest authentication-kubeconfig
      authorization-always-allow-paths authorization-kubeconfig cert-dir cidr-allocator-type
      client-ca-file cloud-config cloud-provider cluster-cidr cluster-name controllers
      disabled-metrics emulated-version external-cloud-volume-plugin feature-gates
      kube-api-content-type kubeconfig leader-elect-resource-lock leader-elect-resource-name
      leader-elect-resource-namespace leader-migration-config log-text-info-buffer-size
      logging-format master requestheader-allowed-names requestheader-client-ca-file
      requestheader-extra-headers-prefix requestheader-group-headers requestheader-uid-headers
      requestheader-username-headers show-hidden-metrics-for-version tls-cert-file
      tls-cipher-suites tls-min-version tls-private-key-file tls-sni-cert-key vmodule webhooks
    `,
  },
  'cluster-autoscaler': {
    boolean: `
      async-node-groups aws-use-static-instance-list balance-similar-node-groups
      bulk-mig-instances-listing-enabled capacity-buffer-controller-enabled
      capacity-buffer-pod-dry-run-enabled capacity-buffer-pod-injection-enabled
      capacity-quotas-enabled check-capacity-batch-processing clusterapi-cloud-config-authoritative
      cordon-node-before-terminating daemonset-eviction-for-empty-nodes
      daemonset-eviction-for-occupied-nodes debugging-snapshot-enabled
      dynamic-node-delete-delay-after-taint-enabled emit-per-nodegroup-metrics
      enable-csi-node-aware-scheduling enable-dynamic-resource-allocation enable-proactive-scaleup
      enable-provisioning-requests enforce-node-group-min-size fastpath-binpacking-enabled
      force-delete-failed-nodes force-delete-unregistered-nodes force-ds frequent-loops-enabled
      ignore-daemonsets-utilization ignore-mirror-pods-utilization leader-elect logtostderr
      max-node-skip-eval-time-tracker-enabled node-removal-latency-tracking-enabled
      parallel-scale-up profiling record-duplicated-events regional salvo-scale-up
      scale-down-delay-type-local scale-down-enabled scale-down-unready-enabled
      scale-from-unschedulable scale-up-from-zero scaleup-simulation-for-skipped-node-groups-enabled
      skip-nodes-with-custom-controller-pods skip-nodes-with-local-storage
      skip-nodes-with-system-pods write-status-configmap
    `,
    integer: `
      check-capacity-provisioning-request-max-batch-size cluster-snapshot-parallelism
      expendable-pods-priority-cutoff gce-concurrent-refreshes kube-client-burst
      max-bulk-soft-taint-count max-drain-parallelism max-graceful-termination-sec
      max-nodes-per-scaleup max-nodes-total max-scale-down-parallelism min-replica-count
      ok-total-unready-count pod-injection-limit predicate-parallelism
      provisioning-request-max-backoff-cache-size scale-down-candidates-pool-min-count
      scale-down-non-empty-candidates-count
    `,
    decimal: `
      kube-client-qps max-allocatable-difference-ratio max-free-difference-ratio
      max-total-unready-percentage memory-difference-ratio scale-down-candidates-pool-ratio
      scale-down-gpu-utilization-threshold scale-down-utilization-threshold
    `,
    duration: `
      blocking-system-pod-distruption-timeout check-capacity-provisioning-request-batch-timebox
      gce-mig-instances-min-refresh-wait-time initial-node-group-backoff-duration
      max-binpacking-time max-bulk-soft-taint-time max-failing-time max-inactivity
      max-node-group-backoff-duration max-node-provision-time max-node-startup-time
      max-nodegroup-binpacking-duration max-pod-eviction-time max-startup-time
      new-pod-scale-up-delay node-delete-delay-after-taint node-deletion-batcher-interval
      node-deletion-candidate-ttl node-deletion-delay-timeout node-group-backoff-reset-timeout
      node-info-cache-expire-time provisioning-request-initial-backoff-time
      provisioning-request-max-backoff-time salvo-scale-up-budget scale-down-delay-after-add
      scale-down-delay-after-delete scale-down-delay-after-failure scale-down-simulation-timeout
      scale-down-unneeded-time scale-down-unready-time scan-interval
      unremovable-node-recheck-timeout
    `,
    text: `
      address allowed-scheduler-names balancing-ignore-label balancing-label
      bypassed-scheduler-names check-capacity-processor-instance cloud-config cloud-provider
      cluster-name cores-total drain-priority-config estimator expander gpu-total grpc-expander-cert
      grpc-expander-url ignore-taint kube-api-content-type kubeconfig kubernetes memory-total
      namespace node-group-auto-discovery nodes startup-taint startup-taint-prefix
      status-config-map-name status-taint stderrthreshold user-agent
    `,
  },
  'kube-scheduler': {
    boolean: `
      authentication-skip-lookup authentication-tolerate-lookup-failure contention-profiling
      disable-http2-serving help leader-elect log-json-split-stream log-text-split-stream
      permit-address-sharing permit-port-sharing profiling
    `,
    integer: `
      http2-max-streams-per-connection kube-api-burst secure-port
    `,
    decimal: `
      kube-api-qps
    `,
    duration: `
      authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
      authorization-webhook-cache-unauthorized-ttl leader-elect-lease-duration
      leader-elect-renew-deadline leader-elect-retry-period log-flush-frequency
      pod-max-in-unschedulable-pods-duration
    `,
    address: `
      bind-address
    `,
    text: `
      allow-metric-labels allow-metric-labels-manifest authentication-kubeconfig
      authorization-always-allow-paths authorization-kubeconfig cert-dir client-ca-file config
      disabled-metrics emulated-version feature-gates kube-api-content-type kubeconfig
      leader-elect-resource-lock leader-elect-resource-name leader-elect-resource-namespace
      log-json-info-buffer-size log-text-info-buffer-size logging-format master
      min-compatibility-version requestheader-allowed-names requestheader-client-ca-file
      requestheader-extra-headers-prefix requestheader-group-headers requestheader-uid-headers
      requestheader-username-headers show-hidden-metrics-for-version tls-cert-file tls-cipher-suites
      tls-curve-preferences tls-min-version tls-private-key-file tls-sni-cert-key version vmodule
      write-config-to
    `,
  },
  'kube-proxy': {
    boolean: `
      bind-address-hard-fail cleanup conntrack-tcp-be-liberal help init-only
      iptables-localhost-nodeports ipvs-strict-arp log-json-split-stream log-text-split-stream
      masquerade-all profiling
    `,
    integer: `
      conntrack-max-per-core conntrack-min iptables-masquerade-bit kube-api-burst oom-score-adj
    `,
    decimal: `
      kube-api-qps
    `,
    duration: `
      config-sync-period conntrack-tcp-timeout-close-wait conntrack-tcp-timeout-established
      conntrack-udp-timeout conntrack-udp-timeout-stream iptables-min-sync-period
      iptables-sync-period ipvs-min-sync-period ipvs-sync-period ipvs-tcp-timeout
      ipvs-tcpfin-timeout ipvs-udp-timeout log-flush-frequency
    `,
    address: `
      bind-address
    `,
    text: `
      boot-id-file cluster-cidr config detect-local-mode feature-gates healthz-bind-address
      hostname-override ipvs-exclude-cidrs ipvs-scheduler kube-api-content-type kubeconfig
      log-json-info-buffer-size log-text-info-buffer-size logging-format machine-id-file master
      metrics-bind-address nodeport-addresses pod-bridge-interface pod-interface-name-prefix
      proxy-mode show-hidden-metrics-for-version version vmodule write-config-to
    `,
  },
  kubelet: {
    boolean: `
      anonymous-auth authentication-token-webhook cgroups-per-qos contention-profiling
      cpu-cfs-quota enable-controller-attach-detach enable-debugging-handlers enable-server
      exit-on-lock-contention experimental-allocatable-ignore-eviction fail-cgroupv1
      fail-swap-on help kernel-memcg-notification local-storage-capacity-isolation
      log-text-split-stream make-iptables-util-chains protect-kernel-defaults register-node
      rotate-certificates rotate-server-certificates runonce seccomp-default
      serialize-image-pulls
    `,
    integer: `
      container-log-max-files event-burst event-qps eviction-max-pod-grace-period healthz-port
      image-gc-high-threshold image-gc-low-threshold kube-api-burst kube-api-qps max-open-files
      max-pods maximum-dead-containers maximum-dead-containers-per-container
      node-status-max-images oom-score-adj pod-max-pids pods-per-core port read-only-port
      registry-burst registry-qps
    `,
    duration: `
      authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
      authorization-webhook-cache-unauthorized-ttl cpu-cfs-quota-period
      cpu-manager-reconcile-period eviction-pressure-transition-period file-check-frequency
      http-check-frequency log-flush-frequency minimum-container-ttl-duration
      minimum-image-ttl-duration node-status-update-frequency runtime-request-timeout
      streaming-connection-idle-timeout sync-frequency volume-stats-agg-period
    `,
    text: `
      address allowed-unsafe-sysctls authorization-mode bootstrap-kubeconfig cert-dir
      cgroup-driver cgroup-root client-ca-file cloud-provider cluster-dns cluster-domain config
      config-dir container-log-max-size container-runtime-endpoint cpu-manager-policy
      cpu-manager-policy-options enforce-node-allocatable eviction-hard eviction-minimum-reclaim
      eviction-soft eviction-soft-grace-period experimental-mounter-path feature-gates
      hairpin-mode healthz-bind-address hostname-override image-credential-provider-bin-dir
      image-credential-provider-config image-service-endpoint kube-api-content-type
      kube-reserved kube-reserved-cgroup kubeconfig kubelet-cgroups lock-file
      log-text-info-buffer-size logging-format manifest-url manifest-url-header
      memory-manager-policy node-ip node-labels pod-cidr pod-manifest-path provider-id
      qos-reserved register-with-taints reserved-cpus reserved-memory resolv-conf root-dir
      runtime-cgroups system-cgroups system-reserved system-reserved-cgroup tls-cert-file
      tls-cipher-suites tls-min-version tls-private-key-file topology-manager-policy
      topology-manager-policy-options topology-manager-scope vmodule volume-plugin-dir
    `,
  },
  etcd: {
    boolean: `
      auto-tls client-cert-auth discovery-insecure-skip-tls-verify discovery-insecure-transport
      enable-distributed-tracing enable-grpc-gateway enable-log-rotation enable-pprof
      experimental-compact-hash-check-enabled experimental-enable-distributed-tracing
      experimental-enable-lease-checkpoint experimental-enable-lease-checkpoint-persist
      experimental-initial-corrupt-check experimental-memory-mlock
      experimental-peer-skip-client-san-verification experimental-stop-grpc-service-on-defrag
      experimental-txn-mode-write-with-shared-buffer force-new-cluster initial-election-tick-advance
      memory-mlock peer-auto-tls peer-client-cert-auth peer-skip-client-san-verification pre-vote
      socket-reuse-address socket-reuse-port strict-reconfig-check unsafe-no-fsync version
    `,
    integer: `
      auth-token-ttl backend-batch-limit bcrypt-cost bootstrap-defrag-threshold-megabytes
      compaction-batch-limit distributed-tracing-sampling-rate election-timeout
      experimental-bootstrap-defrag-threshold-megabytes experimental-compaction-batch-limit
      experimental-distributed-tracing-sampling-rate experimental-snapshot-catchup-entries
      heartbeat-interval max-concurrent-streams max-learners max-request-bytes max-snapshots
      max-txn-ops max-wals quota-backend-bytes self-signed-cert-validity snapshot-catchup-entries
      snapshot-count
    `,
    duration: `
      backend-batch-interval compact-hash-check-time compaction-sleep-interval corrupt-check-time
      discovery-dial-timeout discovery-keepalive-time discovery-keepalive-timeout
      discovery-request-timeout downgrade-check-time experimental-compact-hash-check-time
      experimental-compaction-sleep-interval experimental-corrupt-check-time
      experimental-downgrade-check-time experimental-warning-apply-duration
      experimental-warning-unary-request-duration experimental-watch-progress-notify-interval
      grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout raft-read-timeout
      raft-write-timeout warning-apply-duration warning-unary-request-duration
      watch-progress-notify-interval
    `,
    text: `
      advertise-client-urls auth-token auto-compaction-mode auto-compaction-retention
      backend-bbolt-freelist-type cert-file cipher-suites client-cert-allowed-hostname
      client-cert-file client-crl-file client-key-file config-file cors data-dir discovery
      discovery-cacert discovery-cert discovery-endpoints discovery-fallback discovery-key
      discovery-password discovery-proxy discovery-srv discovery-srv-name discovery-token
      discovery-user distributed-tracing-address distributed-tracing-instance-id
      distributed-tracing-service-name experimental-distributed-tracing-address
      experimental-distributed-tracing-instance-id experimental-distributed-tracing-service-name
      feature-gates host-whitelist initial-advertise-peer-urls initial-cluster initial-cluster-state
      initial-cluster-token key-file listen-client-http-urls listen-client-urls listen-metrics-urls
      listen-peer-urls log-format log-level log-outputs log-rotation-config-json logger metrics name
      peer-cert-allowed-cn peer-cert-allowed-hostname peer-cert-file peer-client-cert-file
      peer-client-key-file peer-crl-file peer-key-file peer-trusted-ca-file tls-max-version
      tls-min-version trusted-ca-file v2-deprecation wal-dir
    `,
  },
}
