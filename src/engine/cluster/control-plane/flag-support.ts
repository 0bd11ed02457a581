// Which flags of v1.36's control plane Kubarium simulates. In an exempt value, `$IP` stands for the
// machine's address and `$PKI` for /etc/kubernetes/pki.
import type { SupportTable } from '../../api/machinery/not-simulated'
import { majorMinor } from '../../api/machinery/releases'

/** The flags of all components but etcd. `feature-gates.ts` checks each gate. */
const common: SupportTable = {
  simulated: `bind-address feature-gates secure-port`,
  redundant: `authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    authorization-webhook-cache-unauthorized-ttl http2-max-streams-per-connection
    log-flush-frequency log-json-info-buffer-size log-json-split-stream log-text-info-buffer-size
    log-text-split-stream permit-address-sharing`,
  ignored: `allow-metric-labels allow-metric-labels-manifest cert-dir contention-profiling=false
    disable-http2-serving disabled-metrics emulated-version=${majorMinor} help logging-format=text
    min-compatibility-version permit-port-sharing profiling=false requestheader-uid-headers
    show-hidden-metrics-for-version tls-cipher-suites tls-curve-preferences tls-min-version
    tls-sni-cert-key v=0|1|2 version vmodule`,
}

/** The flags of kube-controller-manager and kube-scheduler, whose ports serve only health checks. */
const client: SupportTable = {
  simulated: `kube-api-burst kube-api-qps kubeconfig`,
  redundant: `authentication-kubeconfig authentication-skip-lookup
    authentication-tolerate-lookup-failure authorization-kubeconfig client-ca-file
    kube-api-content-type requestheader-allowed-names requestheader-client-ca-file
    requestheader-extra-headers-prefix requestheader-group-headers requestheader-username-headers`,
  ignored: `authorization-always-allow-paths master tls-cert-file tls-private-key-file`,
}

const apiserver: SupportTable = {
  simulated: `admission-control-config-file advertise-address anonymous-auth api-audiences
    audit-log-maxage audit-log-maxbackup audit-log-maxsize audit-log-path audit-policy-file
    authorization-mode client-ca-file default-not-ready-toleration-seconds
    default-unreachable-toleration-seconds disable-admission-plugins enable-admission-plugins
    enable-bootstrap-token-auth encryption-provider-config etcd-cafile etcd-certfile etcd-keyfile
    etcd-servers event-ttl kubelet-client-certificate proxy-client-cert-file
    requestheader-allowed-names requestheader-client-ca-file requestheader-extra-headers-prefix
    requestheader-group-headers requestheader-username-headers service-account-issuer
    service-account-key-file service-account-max-token-expiration service-account-signing-key-file
    service-cluster-ip-range service-node-port-range tls-cert-file tls-private-key-file`,
  redundant: `apiserver-count audit-log-batch-buffer-size audit-log-batch-max-size
    audit-log-batch-max-wait audit-log-batch-throttle-burst audit-log-batch-throttle-enable
    audit-log-batch-throttle-qps default-watch-cache-size delete-collection-workers
    etcd-count-metric-poll-period etcd-db-metric-poll-interval goaway-chance kubelet-port
    kubelet-read-only-port lease-reuse-duration-seconds watch-cache-sizes`,
  ignored: `admission-control aggregator-reject-forwarding-redirect allow-privileged=true
    audit-log-compress=false audit-log-format=json audit-log-mode=batch|blocking
    audit-log-truncate-enabled audit-log-truncate-max-batch-size audit-log-truncate-max-event-size
    audit-log-version=audit.k8s.io/v1 audit-webhook-batch-buffer-size
    audit-webhook-batch-initial-backoff audit-webhook-batch-max-size audit-webhook-batch-max-wait
    audit-webhook-batch-throttle-burst audit-webhook-batch-throttle-enable
    audit-webhook-batch-throttle-qps audit-webhook-config-file audit-webhook-initial-backoff
    audit-webhook-mode audit-webhook-truncate-enabled audit-webhook-truncate-max-batch-size
    audit-webhook-truncate-max-event-size audit-webhook-version authentication-config
    authentication-token-webhook-config-file authentication-token-webhook-version
    authorization-config authorization-policy-file authorization-webhook-config-file
    authorization-webhook-version coordinated-leadership-lease-duration
    coordinated-leadership-renew-deadline coordinated-leadership-retry-period cors-allowed-origins
    debug-socket-path egress-selector-config-file emulation-forward-compatible
    enable-aggregator-routing=true enable-garbage-collector=true enable-logs-handler=false
    enable-priority-and-fairness=false encryption-provider-config-automatic-reload=false
    endpoint-reconciler-type=lease etcd-compaction-interval=5m|5m0s etcd-healthcheck-timeout
    etcd-prefix=/registry etcd-readycheck-timeout etcd-servers-overrides external-hostname
    kubelet-certificate-authority kubelet-client-key=$PKI/apiserver-kubelet-client.key
    kubelet-preferred-address-types=InternalIP|InternalIP,ExternalIP,Hostname kubelet-timeout
    kubernetes-service-node-port livez-grace-period max-connection-bytes-per-sec
    max-mutating-requests-inflight max-requests-inflight min-request-timeout oidc-ca-file
    oidc-client-id oidc-groups-claim oidc-groups-prefix oidc-issuer-url oidc-required-claim
    oidc-signing-algs oidc-username-claim oidc-username-prefix peer-advertise-ip peer-advertise-port
    peer-ca-file proxy-client-key-file=$PKI/front-proxy-client.key request-timeout runtime-config
    runtime-config-emulation-forward-compatible service-account-extend-token-expiration
    service-account-jwks-uri service-account-lookup=true service-account-signing-endpoint
    shutdown-delay-duration shutdown-send-retry-after shutdown-watch-termination-grace-period
    storage-backend=etcd3 storage-initialization-timeout storage-media-type
    strict-transport-security-directives token-auth-file tracing-config-file watch-cache=true`,
}

const controllerManager: SupportTable = {
  simulated: `allocate-node-cidrs cluster-cidr cluster-signing-cert-file cluster-signing-duration
    cluster-signing-key-file controllers disable-force-detach-on-timeout enable-garbage-collector
    horizontal-pod-autoscaler-cpu-initialization-period
    horizontal-pod-autoscaler-downscale-stabilization
    horizontal-pod-autoscaler-initial-readiness-delay horizontal-pod-autoscaler-sync-period
    horizontal-pod-autoscaler-tolerance large-cluster-size-threshold leader-elect-lease-duration
    leader-elect-renew-deadline leader-elect-retry-period node-cidr-mask-size
    node-cidr-mask-size-ipv4 node-cidr-mask-size-ipv6 node-eviction-rate node-monitor-grace-period
    node-monitor-period node-startup-grace-period pvclaimbinder-sync-period root-ca-file
    secondary-node-eviction-rate service-account-private-key-file terminated-pod-gc-threshold
    unhealthy-zone-threshold`,
  redundant: `allow-untagged-cloud cloud-config cluster-name concurrent-cron-job-syncs
    concurrent-daemonset-syncs concurrent-deployment-syncs concurrent-device-taint-eviction-syncs
    concurrent-endpoint-syncs concurrent-ephemeralvolume-syncs concurrent-gc-syncs
    concurrent-horizontal-pod-autoscaler-syncs concurrent-job-syncs concurrent-namespace-syncs
    concurrent-rc-syncs concurrent-replicaset-syncs concurrent-resource-quota-syncs
    concurrent-resourceclaim-syncs concurrent-service-endpoint-syncs concurrent-service-syncs
    concurrent-serviceaccount-token-syncs concurrent-statefulset-syncs
    concurrent-ttl-after-finished-syncs concurrent-validating-admission-policy-status-syncs
    configure-cloud-routes external-cloud-volume-plugin min-resync-period namespace-sync-period
    node-sync-period route-reconciliation-period service-cluster-ip-range`,
  ignored: `attach-detach-reconcile-sync-period cidr-allocator-type=RangeAllocator
    cloud-provider=external cluster-signing-kube-apiserver-client-cert-file
    cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-cert-file
    cluster-signing-kubelet-client-key-file cluster-signing-kubelet-serving-cert-file
    cluster-signing-kubelet-serving-key-file cluster-signing-legacy-unknown-cert-file
    cluster-signing-legacy-unknown-key-file controller-shutdown-timeout controller-start-interval
    disable-attach-detach-reconcile-sync enable-dynamic-provisioning=true
    enable-hostpath-provisioner=false enable-leader-migration endpoint-updates-batch-period
    endpointslice-updates-batch-period flex-volume-plugin-dir leader-elect=true
    leader-elect-resource-lock=leases leader-elect-resource-name leader-elect-resource-namespace
    leader-migration-config legacy-service-account-token-clean-up-period max-endpoints-per-slice=100
    mirroring-concurrent-service-endpoint-syncs mirroring-endpointslice-updates-batch-period
    mirroring-max-endpoints-per-subset pv-recycler-increment-timeout-nfs
    pv-recycler-minimum-timeout-hostpath pv-recycler-minimum-timeout-nfs
    pv-recycler-pod-template-filepath-hostpath pv-recycler-pod-template-filepath-nfs
    pv-recycler-timeout-increment-hostpath resource-quota-sync-period
    use-service-account-credentials=true`,
}

const scheduler: SupportTable = {
  simulated: `config leader-elect leader-elect-lease-duration leader-elect-renew-deadline
    leader-elect-resource-lock leader-elect-resource-name leader-elect-resource-namespace
    leader-elect-retry-period`,
  redundant: '',
  ignored: `pod-max-in-unschedulable-pods-duration write-config-to`,
}

const etcd: SupportTable = {
  simulated: `advertise-client-urls cert-file client-cert-auth data-dir election-timeout
    experimental-watch-progress-notify-interval force-new-cluster heartbeat-interval
    initial-advertise-peer-urls initial-cluster initial-cluster-state initial-cluster-token
    key-file listen-metrics-urls name peer-cert-file peer-client-cert-auth peer-key-file
    peer-trusted-ca-file quota-backend-bytes snapshot-count strict-reconfig-check trusted-ca-file
    watch-progress-notify-interval`,
  redundant: `backend-batch-interval backend-batch-limit backend-bbolt-freelist-type bcrypt-cost
    compact-hash-check-time compaction-batch-limit compaction-sleep-interval corrupt-check-time
    downgrade-check-time experimental-compact-hash-check-enabled
    experimental-compact-hash-check-time experimental-compaction-batch-limit
    experimental-compaction-sleep-interval experimental-corrupt-check-time
    experimental-downgrade-check-time experimental-initial-corrupt-check experimental-memory-mlock
    experimental-txn-mode-write-with-shared-buffer grpc-keepalive-interval grpc-keepalive-min-time
    grpc-keepalive-timeout logger max-concurrent-streams memory-mlock raft-read-timeout
    raft-write-timeout socket-reuse-address v2-deprecation`,
  ignored: `auth-token auth-token-ttl auto-compaction-mode auto-compaction-retention=0
    auto-tls=false bootstrap-defrag-threshold-megabytes cipher-suites client-cert-allowed-hostname
    client-cert-file client-crl-file client-key-file config-file cors discovery discovery-cacert
    discovery-cert discovery-dial-timeout discovery-endpoints discovery-fallback
    discovery-insecure-skip-tls-verify discovery-insecure-transport discovery-keepalive-time
    discovery-keepalive-timeout discovery-key discovery-password discovery-proxy
    discovery-request-timeout discovery-srv discovery-srv-name discovery-token discovery-user
    distributed-tracing-address distributed-tracing-instance-id distributed-tracing-sampling-rate
    distributed-tracing-service-name enable-distributed-tracing enable-grpc-gateway
    enable-log-rotation enable-pprof=false experimental-bootstrap-defrag-threshold-megabytes
    experimental-distributed-tracing-address experimental-distributed-tracing-instance-id
    experimental-distributed-tracing-sampling-rate experimental-distributed-tracing-service-name
    experimental-enable-distributed-tracing experimental-enable-lease-checkpoint
    experimental-enable-lease-checkpoint-persist experimental-peer-skip-client-san-verification
    experimental-snapshot-catchup-entries experimental-stop-grpc-service-on-defrag
    experimental-warning-apply-duration experimental-warning-unary-request-duration
    feature-gates=InitialCorruptCheck=true host-whitelist initial-election-tick-advance
    listen-client-http-urls
    listen-client-urls=https://127.0.0.1:2379,https://$IP:2379|https://0.0.0.0:2379
    listen-peer-urls=https://$IP:2380|https://0.0.0.0:2380 log-format=json log-level=info
    log-outputs log-rotation-config-json max-learners max-request-bytes max-snapshots max-txn-ops
    max-wals metrics peer-auto-tls=false peer-cert-allowed-cn peer-cert-allowed-hostname
    peer-client-cert-file peer-client-key-file peer-crl-file peer-skip-client-san-verification
    pre-vote=true self-signed-cert-validity snapshot-catchup-entries socket-reuse-port
    tls-max-version tls-min-version unsafe-no-fsync version wal-dir warning-apply-duration
    warning-unary-request-duration`,
}

function merge(...tables: readonly SupportTable[]): SupportTable {
  const join = (list: keyof SupportTable) => tables.map((table) => table[list]).join(' ')
  return {
    simulated: join('simulated'),
    redundant: join('redundant'),
    ignored: join('ignored'),
  }
}

export const flagSupport: { readonly [program: string]: SupportTable } = {
  etcd,
  'kube-apiserver': merge(common, apiserver),
  'kube-controller-manager': merge(common, client, controllerManager),
  'kube-scheduler': merge(common, client, scheduler),
}
