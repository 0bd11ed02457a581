import {
  Box,
  CalendarClock,
  Copy,
  Cpu,
  Database,
  DoorOpen,
  FileText,
  Gauge,
  Globe,
  HardDrive,
  IdCard,
  KeyRound,
  Layers,
  Link,
  ListChecks,
  type LucideIcon,
  Package,
  Route,
  ScrollText,
  SearchX,
  Shield,
  Split,
  Umbrella,
} from 'lucide-react'

const ICONS = new Map<string, LucideIcon>(
  Object.entries({
    '': SearchX,
    ClusterRole: ScrollText,
    ClusterRoleBinding: Link,
    ConfigMap: FileText,
    CronJob: CalendarClock,
    DaemonSet: Cpu,
    Deployment: Layers,
    Gateway: DoorOpen,
    HorizontalPodAutoscaler: Gauge,
    Host: Globe,
    HTTPRoute: Route,
    Ingress: DoorOpen,
    Job: ListChecks,
    NetworkPolicy: Shield,
    PersistentVolume: HardDrive,
    PersistentVolumeClaim: HardDrive,
    Pod: Box,
    PodDisruptionBudget: Umbrella,
    ReplicaSet: Copy,
    Role: ScrollText,
    RoleBinding: Link,
    Secret: KeyRound,
    Service: Split,
    ServiceAccount: IdCard,
    StatefulSet: Database,
  }),
)

/** The icon of a kind, or a generic package. */
export function KindIcon({ kind }: { readonly kind: string }) {
  const Icon = ICONS.get(kind) ?? Package
  return <Icon size={15} aria-hidden className="kind-icon" />
}
