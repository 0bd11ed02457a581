import { defineFlags } from '../../../std/pflag/flags'

/** All flags that nginx-ingress-controller accepts. */
export const controllerFlags = defineFlags({
  bool: `alsologtostderr deep-inspect disable-catch-all disable-full-test disable-leader-election
    disable-svc-external-name disable-sync-events enable-annotation-validation
    enable-metrics enable-ssl-chain-completion enable-ssl-passthrough
    enable-topology-aware-routing ingress-class-by-name logtostderr metrics-per-host
    metrics-per-undefined-host one_output profiling report-node-internal-ip-address
    report-status-classes skip_headers skip_log_headers update-status=true
    update-status-on-shutdown=true version watch-ingress-without-class`,
  duration: 'election-ttl=30s',
  int: `healthz-port=10254 http-port=80 https-port=443 post-shutdown-grace-period=10
    status-update-interval=60`,
  string: `annotations-prefix apiserver-host bucket-factor certificate-authority configmap
    controller-class=k8s.io/ingress-nginx default-backend-service default-server-port
    default-ssl-certificate dynamic-configuration-retries
    election-id=ingress-controller-leader exclude-socket-metrics health-check-path=/healthz
    health-check-timeout healthz-host ingress-class=nginx internal-logger-address kubeconfig
    length-buckets log_backtrace_at log_dir log_file log_file_max_size max-buckets
    maxmind-edition-ids maxmind-license-key maxmind-mirror maxmind-retries-count
    maxmind-retries-timeout monitor-max-batch-size profiler-address profiler-port
    publish-service publish-status-address shutdown-grace-period size-buckets
    ssl-passthrough-proxy-port status-port stderrthreshold stream-port sync-period
    sync-rate-limit tcp-services-configmap time-buckets udp-services-configmap v|v
    validating-webhook validating-webhook-certificate validating-webhook-key vmodule
    watch-namespace watch-namespace-selector`,
})
