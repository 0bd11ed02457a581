import { small } from '../base/window-width'
import { useUi } from '../session/ui-state'
import { useView } from '../session/view-settings'

export interface TourStep {
  readonly title: string
  readonly text: string
  /** CSS selectors for the element that the step is about. The first one that matches is used. */
  readonly anchors: readonly string[]
  /** Opens or closes panels so that the step's anchor is visible. */
  prepare?(): void
  /**
   * The follow-up for a step with a task: once the selector `when` matches, the user has done the
   * task and the card shows this `text`.
   */
  readonly done?: { readonly when: string; readonly text: string }
}

const STAGE = '.stage-panel'
const POD = '[data-testid="pod"][data-namespace="default"]'
const LEADER = '[data-testid="machine"][data-etcd-role="leader"]'
const POWERED_OFF_MASTER = '[data-testid="machine"][data-role="master"][data-power="off"]'

/** Closes the manifest editor and the inspector in a small window, where they cover the stage. */
function uncoverStage(): void {
  if (!small.matches()) return
  useView.getState().set({ editorOpen: false })
  useUi.getState().select(undefined)
}

/** The steps of the tour, in the order in which a new user needs them. */
export const tourSteps: readonly TourStep[] = [
  {
    title: 'A whole cluster runs in this tab',
    text: 'This is a working control plane with simulated machines. The manifest describes three web servers and a Service. Click Apply to create them.',
    anchors: ['[data-testid="apply"]', '[data-testid="manifest"]', STAGE],
    prepare: () => useView.getState().set({ editorOpen: true, tablesOpen: false }),
    done: {
      when: `${POD}, [data-testid="overview"]:not([data-pods="0"])`,
      text: 'Here they come. The scheduler picks a node for each pod, the kubelet pulls the image and starts the container. Once a pod is ready, the Service sends it requests.',
    },
  },
  {
    title: 'Inspect anything',
    text: "Click a machine, pod or Service to see what it's doing and why.",
    anchors: [POD, '[data-testid="machine"][data-role="worker"]', STAGE],
    prepare: uncoverStage,
    done: {
      when: '[data-testid="inspector"]',
      text: "The inspector shows what it's doing and what happens next. It also has events and YAML. For pods, you get logs and the scheduler's decision too.",
    },
  },
  {
    title: 'Break anything',
    text: 'This master leads etcd. Right-click it, or press Enter on it, and power it off.',
    anchors: [LEADER, POWERED_OFF_MASTER, STAGE],
    prepare: uncoverStage,
    done: {
      when: POWERED_OFF_MASTER,
      text: 'As long as most masters run, they elect a new leader. It wears the crown. Click Undo to bring the old one back.',
    },
  },
  {
    title: 'Control time',
    text: 'Pause, slow down until you see single messages, or skip to the next event. All times on this page are virtual.',
    anchors: ['[data-testid="clock"]'],
  },
  {
    title: 'See what happened',
    text: 'Faults, elections and rollouts are marked on the timeline. Click Events for the full list.',
    anchors: ['[data-testid="timeline"]', STAGE],
    prepare: () => useView.getState().set({ timelineOpen: true }),
  },
  {
    title: 'Present it, and explore more',
    text: 'Present shows the stage in large type with captions. The menu has keyboard shortcuts, settings and this tour. Examples has fifty manifests to try.',
    anchors: ['[data-testid="view-actions"]'],
  },
]
