/**
 * The test ids and attributes that the tests in `e2e/` may rely on. All other markup may change.
 *
 * | data-testid | attributes |
 * |---|---|
 * | `page` | the whole page |
 * | `clock` | `data-time` (virtual µs), `data-speed` (number, `auto` or `max`; 0 is paused), `data-activity`, `data-settled`; in it, `pause`, and `skipping` during a skip |
 * | `bottom-bar`, `api` | the bar below the stage; in it, `data-state`: `starting`, `answering`, `silent`; `data-tone`: `calm`, `starting`, `degraded`, `silent` |
 * | `narrator` | the one line, whose message has its own test id: `caption`, `result`, `unanswered`, `wait`, `status`, `notice`, `welcome`, `remedies`, `drain`, `outage`, `apply-failure`, `manifest-differs`, `keeping-warning`, …; `more-messages` opens `message-list` |
 * | `explain`, `show-details` | the narrator's Explain; opens the side panel on the selection |
 * | `graph` | `data-stale`: `true` while the API is silent; `data-level`: `overview`, `cards`, `detail`; `data-beat`: during an auto-pause, the component that decided, whose label is `beat-label` |
 * | `overview` | the canvas that, at zoom level `overview`, replaces the `machine`, `pod` and `service` elements: `data-machines`, `data-pods` (counts), `data-current` (id of the item that the arrow keys have reached; the label is its name) |
 * | `stack`, `stack-list` | one owner's pods, collapsed into a count: `data-name`, `data-count`, `data-state` (the worst); the list that it opens. Its pods have no `pod` element |
 * | `split-line`, `split-votes` | the dividing line of a network split; the etcd votes of the left and the right side: `data-can-write` |
 * | `fault-wire` | a cut or slow network link other than the entrance links: `data-fault`, `data-from`, `data-to` |
 * | `minimap` | the minimap, once the view has moved |
 * | `lane` | `data-zone`: the workers of one zone, when zones are shown side by side |
 * | `moving-messages` | messages on the network links in slow motion: `data-count` (drawn now), `data-seen` (since slow motion started); `latest-messages` has the last ones as text |
 * | `close-up` | the open close-up: `data-kind` |
 * | `close-up-image` | the picture of `image`, with `image-registry`, and an `image-worker` for each row |
 * | `loop`, `node-row` | in a close-up, one controller (`data-actor`) with `wanted`, `seen` and `loop-action`; the scheduler's result for a node (`data-node`) with `score-total`, beside `binding` |
 * | `labels-row`, `labels-column`, `labels-cell` | in the labels' close-up: a template or pods with the same labels (`data-name`); a selector; their result (`data-match`). A matching label has `data-lit` |
 * | `script-state`, `script-queue`, `script-problem`, `reconcile` | in the close-up of a user's controller: each replica's state and queue, the latest problem, and a row of like reconciles |
 * | `xray` | the X-ray toggle |
 * | `machine` | `data-name`, `data-role` (`master`, `worker`, `etcd`, `load-balancer`), `data-power` (physical), `data-physical` (power or `cut-off`), `data-ready` (`True`, `False`, `Unknown`, `missing`: the Node's Ready condition); masters also `data-etcd-role`, `data-etcd-term` |
 * | `component` | in a machine: `data-name` (`etcd`, `kube-apiserver`, `kubelet`, `runtime`, …), `data-state` (`running`, `starting`: runs but isn't ready, `down`), `data-active` (holds the leader lease), `data-mark` (`held`, `expiring`, `waiting`, `new`, `former`) |
 * | `strip-machine`, `strip-power` | below App: a machine (`data-name`, `data-power`), and its power button |
 * | `power`, `meter`, `node-mark` | in a machine: its power button; the share of CPU or memory that pods request; a label that the user set |
 * | `barrier`, `request-bar` | on a machine: the status line of a cordon or taint; its pods' requests, with `data-full` |
 * | `disagreement` | in a machine: the API and the physical state differ; its text explains how |
 * | `pod` | `data-name`, `data-namespace`, `data-state` (see kinds/pod/state.ts), `data-word`, `data-ready`, `data-node` (empty while unscheduled), `data-revision` (`rev 2`, while its workload has pods of several) |
 * | `curtain` | stands for masters that a provider runs: `data-open` while they are shown |
 * | `waiting` | `data-count`, `data-state` (`waiting`, `empty`); the reason is `waiting-reason` |
 * | `deployment`, `workload` | a Deployment, and any other object with a card, or on a workload's card: `data-kind`, `data-name`, `data-tone`, `data-wanted`, `data-ready`; those that don't fit are in the menu of `more-deployments` |
 * | `disk` | a claim, or a volume without one: `data-name`, `data-node` (empty unless one node has it), `data-tone`, `data-attached`; those that don't fit are in the menu of `more-disks`; `cloud-disk` in the provider's inspector |
 * | `service` | `data-name`, `data-namespace`, `data-endpoints` (ready ones), `data-state` |
 * | `wire` | `data-kind` (`entrance`, `link` from a master to an etcd machine, `entry`, `gate`, `endpoint`, `call`, `detour`), `data-ready`; endpoint wires also `data-pod`, `data-service`; wires that carry requests also `data-edge`, and `data-rate` and `data-failed` per second. `failure-mark` (`data-edge`, `data-word`) is where they fail |
 * | `visitors` | the Visitors card (`data-state`), with `visitors-open`, which shows `visitors-rate`, `visitors-menu` and the `visitors-toggle` that stops them; `cloud-balancer` is a cloud load balancer's card |
 * | `arrangement` | the switch above the stage; its buttons have `data-arrangement`: `machines`, `app`; `graph` has the same attribute |
 * | `socket`, `extra-pod`, `socket-bar` | on a workload's card: a wanted replica and a pod beyond those have `data-state` (`full`, `starting`, `unready`, `empty`), `data-pod` (`namespace/name`) and `data-cube`. A `pod` may have `data-new` or `data-replaced` |
 * | `app-card`, `app-row`, `app-wire` | in App: a card, and a ReplicaSet or Job in it, have `data-object` (`Kind/name`), a card also `data-presence`; a relation has `data-from`, `data-to`, `data-broken`; `app-group` opens a folded group; `app-stale` appears while the API is silent |
 * | `cluster-edge`, `you`, `door`, `edge-stop` | the cluster's shape, the user's card or tag, a way in, and the mark of a request that stopped there |
 * | `frame-fold`, `row-veil` | the button that folds a frame of the rows; what dims a row outside the focus, with `data-name` |
 * | `namespace` | a namespace's frame, in Machines and in App: `data-name`; in its heading, `kubectl-namespace`, and `quota` with `data-full` |
 * | `app-rule`, `app-tag` | the bar that names a marked rule, and a label on one of its cards or wires, which have `data-marked` |
 * | `dns` | the cluster's name servers, while they matter: `data-ready` (how many), `data-state` |
 * | `gate` | an Ingress or a Gateway: `data-kind`, `data-name`, `data-state` (`open` once it has an address, `closed`) |
 * | `wire-details` | the inspector's explanation of a wire; `call-details` for a call, and `call-drag` is the line while one is dragged |
 * | `search`, `found` | the name search and its results |
 * | `filter`, `filter-panel`, `filter-label`, `filter-error`, `filter-clear` | the filter; `filter-chips` with `filter-count` while a filter is set |
 * | `manifest`, `editor` | the panel, and the text editor with `data-state`: `loading`, `ready` |
 * | `controller-status` | below a script: its controller's state and latest problem |
 * | `opening`, `candidate` | the dialog while files open; in it, one way to apply them: `data-path` |
 * | `chart-files`, `left-out`, `app-target` | the heading of the file tree, that of the files that weren't opened, and the line that says what `apply` acts on in an app |
 * | `apply`, `apply-menu`, `manifest-quote` (in Details), `build-image`, `test-lesson`, `open-as-lesson`, `examples`, `cancel` | buttons of the manifest; `editor` also has `data-mode`: `full`, `plain` (without Monaco) |
 * | `add`, `empty-tab` | the button Add, and an empty tab's buttons. Each addition there, in a menu or in the palette has `data-add`, and in the palette `data-target` |
 * | `closed-tabs`, `closed-tab` | the list of closed tabs, and a row with `data-name` |
 * | `correction` | the button for a "Did you mean …?" |
 * | `tabs`, `tab`, `follow-tab`, `inspector-tab`, `connection-tab`, `new-tab`, `tab-menu` | the side panel's tabs, and the editor's menu; each `tab` has `data-name`, the active tab is `aria-selected` |
 * | `line-note`, `file-note` | a note beside a line (`data-line`, `data-state`, `data-type`), or in an app's tree |
 * | `left-object` | an applied object that is no longer in the text |
 * | `messages` | list of outcomes; each item has `data-tone`: `good`, `plain`, `bad`, `note` (stored, not simulated); `outcome` counts them |
 * | `differences`, `diff` | the result of a dry run; lines have `data-line`: `same`, `added`, `removed` |
 * | `delete-preview`, `data-loss`, `confirm-delete` | the question before a deletion: its objects, whose data is lost, and its confirm button |
 * | `review` | the dialog before a write to a real cluster: `data-state` (`pending`, `read-only`, `confirmable`, `failed`, `unchanged`, `refused`); inside: `review-context`, `review-command`, `review-copy`, a `review-change` for each object, `review-note`, `review-warning`, `review-error`, `review-status`, `review-cancel`, `review-confirm` |
 * | `gallery`, `gallery-search`, `example` | examples, each with `data-example`; `play-example`, `open-example`, `apply-example`; `example-hint` is the hint above the editor |
 * | `example-panel` | the example that plays: `data-example`, `data-step`, `data-slide`, `data-done`, `data-stuck`; inside: `example-text`, `example-choice`, `example-outcome`, `example-output`, `example-next`, `example-edit`, `excerpt`, `leave-example`; `example-opening` while it starts |
 * | `ask`, `learn-search` | the search in the top bar and in Learn; an answer has `data-answer`, and in the palette `data-title` |
 * | `inspector` | `data-kind`, `data-key`; inside: `definition`, `verdict`, `actions` (buttons with `data-action`), `next`, `comparison`, `api-mismatch`, `gone`, `container`, `program-source`, `probe` (`data-type`, `data-passing`), `events`, `owners`, `owned` (`data-kind`, `data-count`), `label`, `endpoint`, `send-request`, `answer` (`data-status`, `data-pod`) with its `answer-text` and `show-steps`, `lease`, `process`, `link`, `inspector-back` |
 * | `connection-test` | the panel that tests a connection: `connection-from`, `connection-to`, `connection-run`; `connection-edit` unfolds the form after a test; `connection-answer` (`data-status`) with `connection-mend` and a `hop` for each step (`data-type`, `data-fault`); `traffic-start`, and `traffic` (`data-name`, `data-answered`, `data-failed`) with `traffic-stop` for continuous traffic; `way-mark` on the stage (`data-stop`, `data-fault`) |
 * | `tab-overview`, `tab-logs`, `tab-scheduling`, `tab-etcd`, `tab-yaml` | tabs of the inspector; in them `log`, `log-previous`, `log-follow`, `log-error`; `decision` (`data-node`), `needed`, `rejected`, `score`; `etcd` (`data-role`, `data-term`), `members`, `raft-log` (items with `data-index`, `data-term`, `data-committed`), `follower`; `yaml`, `yaml-edit`, `yaml-text`, `yaml-apply`, `yaml-discard`, `yaml-changed`, `yaml-keep`, `yaml-reload`, `yaml-refused` |
 * | `show-chart`, `autoscaler-traffic`, `latency` | in an autoscaler's inspector; `latency` has the median in `data-micros` |
 * | `folded-tier`, `focus-toggle` | the line for healthy machines that aren't in focus; Show everything |
 * | `plane`, `heartbeat`, `heartbeat-label`, `folded-masters` | a tinted plane (`data-plane`); a worker's line (`data-state`) and its label; the masters' card on a phone |
 * | `meter`, `pressure` | on a worker; `data-meter` is `requested` or `used`, and the resource |
 * | `menu` | a subject's action menu (role `menu`, items by their text) |
 * | `notice` | the outcome of the latest action; `data-tone`: `plain`, `good`, `bad`, absent when none |
 * | `undo`, `go-back-before` | undoes the notice's action; shows the cluster before an irreversible action |
 * | `action-dialog` | a prompt, such as for a replica count, a latency, or confirming a reset |
 * | `clock-menu`, `next-step`, `stop-run` | buttons of the clock |
 * | `palette` | the command palette; its options have `data-command` |
 * | `forward-wire`, `kubectl-miss` | a wire from You to a pod: `data-pod`, `data-command`; the line about a `get` that found nothing. What kubectl printed has `data-listed`, which is `some` on a stack that is partly listed |
 * | `terminal`, `terminal-toggle` | the terminals below the stage, and the button that opens them; `terminal-screen` is the active one, `terminal-end` explains why it ended |
 * | `feed` | the transcript; each `feed-line` has `data-reason`, and `data-pointed` when a timeline mark refers to it |
 * | `phase`, `enlarge-timeline`, `chart` | a phase of an incident on the timeline; opens `chart`, the enlarged timeline |
 * | `strip`, `mark`, `ahead` | the time axis and its marks (`data-kind`: `you`, `fault`, `failure`, `election`, `rollout`, `recovery`; `data-count`), and the pending timers |
 * | `exam-restoring` | the replay of a running exam, with its paused timer |
 * | `cluster-chip`, `share-menu`, `shared-files`, `set-up`, `quorum` | the cluster's menu and Share; the files that a link carries; the form of New cluster, and its quorum line |
 * | `tables-toggle`, `presenter-toggle` | above the stage, only in a large cluster or with the tables open; in the top bar |
 * | `page-menu-toggle`, `page-menu` | the menu at the right end of the top bar; any open menu of a button, whose items have `data-entry` |
 * | `workshop` | the reader: `data-page`, from 1; in it, `workshop-command`, `workshop-warning`, `workshop-setup`, `workshop-verdict` (`data-verdict`), `workshop-next`, `workshop-contents`, `workshop-menu` |
 * | `settings`, `forget` | the Settings dialog; clears all data saved in this browser |
 * | `runs`, `kept-run` | the Runs dialog, and each stored run in it |
 * | `rewind`, `comparison-with-present` | the bar shown during a rewind to an earlier moment; the dialog that lists each `change` (`data-verb`: `added`, `changed`, `gone`) since then |
 * | `go-back`, `task` | shows an earlier moment; the task from the shared link |
 * | `embedded`, `player-text` | the player's area below the stage (`data-step`, `data-slide`, `data-phase`), and its text |
 * | `tables` | tree and tables in place of the stage |
 * | `leave-presenter` | in presenter mode, with `data-presenter` on `html` |
 * | `announcements` | the live region for screen readers |
 * | `welcome-step` | there while the guide asks for something, `data-step` from `worker` to `end`; the button that it points at has `data-bubble` |
 * | `lms-status` | the line above the page of a SCORM package |
 * | `learn`, `learn-dialog`, `learn-suggestion`, `learn-course`, `learn-lesson` | the button in the top bar, and its dialog; each lesson of the expanded course has `data-id`, `data-done` |
 * | `lesson`, `lesson-tab`, `lesson-menu`, `lesson-way-back`, `lesson-next`, `lesson-faster`, `lesson-failure` | the lesson's panel: `data-id`, `data-step` from 1, `data-phase` (`opening`, `failed`, `question`, `doing`, `done`) |
 * | `lesson-choice`, `lesson-run`, `lesson-command`, `lesson-file`, `lesson-goal`, `lesson-mistake`, `lesson-hint`, `lesson-solution` | the parts of a step; a Run button has `data-state` (`new`, `queued`, `running`, `finished`), "Do it for me" also `data-gesture`, and a goal `data-met` |
 * | `lesson-result`, `lesson-outcome`, `lesson-follow`, `lesson-end` | what follows a step that is done; the outcome has `data-right` |
 * | `lesson-link`, `save-result`, `result-preview`, `lesson-error`, `lesson-file-input`, `progress-file-input` | the dialogs that copy a lesson's link, save a result, and explain a link or file that doesn't open; Learn's file pickers |
 * | `results`, `result-files`, `results-summary`, `result` | the teacher's table, and its file picker; a row has `data-verified` |
 * | `record`, `record-file` | a class's record, and its file picker |
 * | `slide`, `slide-question`, `slide-choice`, `slide-votes`, `slide-forward` | the lesson in presenter mode: `data-phase`, `data-slide` (`task`, `run`, `answer`); an answer's choice has `data-right` |
 * | `lesson-sheet`, `lesson-sheet-handle`, `lesson-sheet-terminal`, `lesson-output` | the lesson in a small window: `data-up`; a command's output |
 * | `exercise-bar` | the bar that shows while an exercise hides explanations |
 * | `follow`, `follow-title`, `follow-row`, `follow-end`, `follow-details`, `follow-back`, `follow-next`, `follow-play` | the panel of Explain; `follow` has `data-question`, `data-position` from 0 and `data-busy` |
 * | `request-stage`, `deletion-hold`, `etcd-members` | a stage of a request in Explain, with `data-outcome`; what a Terminating object waits for; the table of etcd's members |
 * | `story-actor`, `story-arrow` | the current row on the stage; `data-actor` and `data-target` are subject ids |
 * | `export-dialog`, `export-preview`, `export-notes`, `namespace-picker`, `transfer-error` | the Export dialog; the last two are also in the Copy dialog |
 * | `copy-open`, `copy-dialog`, `copy-command`, `copy-files`, `copy-preview`, `copy-start`, `copy-build`, `copy-progress` | the banner's button, the dialog that copies a real cluster with its file input, and the dialog that builds the copy |
 * | `copy-report`, `copy-copied`, `copy-guessed`, `copy-left-out`, `copy-replicas`, `copy-zone`, `copy-drain`, `copy-warning` | the copy's report: `data-same` if all ready replicas match; its next steps; the warning before a copy is shared |
 * | `engine-failure` | the notice after an engine crash |
 *
 * Items on the stage can be focused (`data-subject` is `machine:…`, `component:…`, `pod:…`, `service:…`); arrow
 * keys move between them, Enter or Space opens the menu.
 */
export const selectors = {
  machine: (name: string) => `[data-testid="machine"][data-name="${name}"]`,
  component: (machine: string, name: string) =>
    `[data-testid="machine"][data-name="${machine}"] [data-testid="component"][data-name="${name}"]`,
  pods: (where = '') => `[data-testid="pod"]${where}`,
  service: (name: string) => `[data-testid="service"][data-name="${name}"]`,
  clock: '[data-testid="clock"]',
  api: '[data-testid="api"]',
}
