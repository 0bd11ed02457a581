import './pod.css'
import { HardDrive, Network } from 'lucide-react'
import { type CSSProperties, useMemo, useSyncExternalStore } from 'react'
import type { Pod } from '../../../../api/generated/core-v1'
import { keyOf } from '../../../../api/object'
import type { CloseUp } from '../../../../lab/lessons/stage-direction'
import { useTargetPods } from '../../../kinds/cluster/target-pods'
import { componentProcess } from '../../../kinds/machine/component-catalog'
import { mostActivePod } from '../../../kinds/pod/activity'
import { podAddresses } from '../../../kinds/pod/names'
import { offMachinesOf } from '../../../kinds/pod/off'
import type { PodView } from '../../../kinds/pod/state'
import { useHue, workloadKeyOf } from '../../../kinds/workloads/hues'
import { CountdownText } from '../../../marks/countdown'
import { podMarks } from '../../../marks/mark'
import { usePodInspection } from '../../../session/engine/use-inspection'
import { subjectOf } from '../../../session/objects/object-path'
import { useSession } from '../../../session/owners/contexts'
import { useAll, useValue } from '../../../session/sources/hooks'
import { hidesMachineFaults, spoilersStore } from '../../../session/teaching/spoilers'
import { usePodView } from '../../pods/pod-hooks'
import { LastKnown, Missing, ObjectChooser } from '../object-parts'
import { Box, Heading, Status } from '../parts'
import { ContainerBox, Files } from './container-box'
import { layOutPod, podModel } from './pod-model'

/** A pod from the inside: its address, its containers, and the volumes that they mount. */
export default function PodCloseUp({ closeUp }: { readonly closeUp: CloseUp }) {
  const pods = useTargetPods(closeUp.objects)
  const offMachines = useValue(offMachinesOf(useSession()))
  const pod = useMemo(() => mostActivePod(pods, offMachines), [pods, offMachines])
  const found = usePodView(pod ? keyOf(pod) : '')
  return found ? <PodDiagram {...found} /> : <Missing noun="pod" target={closeUp.objects} />
}

function gridOf(widths: readonly number[]): CSSProperties {
  return { gridTemplateColumns: widths.map((width) => `${width}fr`).join(' ') }
}

function PodDiagram({ pod, view }: { readonly pod: Pod; readonly view: PodView }) {
  const { cluster, lab } = useSession()
  const { nodeName = '', hostNetwork } = pod.spec ?? {}
  const inspection = usePodInspection(pod.metadata.namespace ?? '', pod.metadata.name)
  const isHidden = spoilersStore.use(hidesMachineFaults)
  const isKubeletDown = useSyncExternalStore(lab.subscribe, () => {
    const machine = lab.get()?.machines.find(({ id }) => id === nodeName)
    const kubelet = machine && componentProcess(machine, 'kubelet')
    return !isHidden && kubelet !== undefined && kubelet.state !== 'running'
  })
  const isOff = view.state === 'off'
  const fault = isOff ? 'off' : isKubeletDown ? 'no kubelet' : undefined
  const model = podModel(pod, isHidden ? undefined : inspection, fault)
  const { containers, volumes } = model
  const addresses = podAddresses(pod).join(', ')
  const hue = useHue('workloads', workloadKeyOf(pod))
  const pods = useAll(cluster.pods)
  const { containerWidths, volumeWidths, path } = layOutPod(model)
  const hasFiles = volumes.length > 0 || containers.some(({ contents }) => contents?.changes.length)
  const columns = Math.max(containers.length, volumes.length)
  return (
    <div className="cu-pod" style={{ '--columns': columns } as CSSProperties}>
      <Heading hue={hue} isOff={isOff} cards={[subjectOf(pod), { kind: 'machine', key: nodeName }]}>
        <ObjectChooser kind="pod" chosen={pod} objects={pods} />
        <Status tone={podMarks[view.state].tone}>{view.word}</Status>
        {view.countdown && (
          <small className="cu-aside">
            <CountdownText countdown={view.countdown} />
          </small>
        )}
        {nodeName && !isOff && <small className="cu-aside">on {nodeName}</small>}
        {fault && <Status tone="red">{isOff ? `${nodeName} is off` : 'kubelet is down'}</Status>}
        <LastKnown />
      </Heading>
      <Box className="cu-address" look={addresses && !isOff ? undefined : 'absent'}>
        <Network aria-hidden />
        {addresses ? `${hostNetwork ? "Node's " : ''}IP address ` : 'No IP address reported'}
        <b className="truncate">{addresses}</b>
      </Box>
      <ul aria-label="Containers" style={gridOf(containerWidths)}>
        {containers.map((each) => (
          <ContainerBox key={each.container.name} model={each} hasFiles={hasFiles} />
        ))}
      </ul>
      {volumes.length > 0 && (
        <>
          <svg className="cu-mount-lines" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden>
            <path d={path} />
          </svg>
          <ul aria-label="Volumes" style={gridOf(volumeWidths)}>
            {volumes.map(({ name, kind, source = '', files }) => (
              <li key={name} data-testid="close-up-volume" data-name={name}>
                <Box className="cu-volume" title={`${kind} ${source}`}>
                  <HardDrive aria-hidden />
                  <span className="truncate">
                    <span className="cu-wide">Volume </span>
                    <b>{name}</b>{' '}
                    <small>
                      {kind} {source}
                    </small>
                  </span>
                  <Files files={files.map((path) => ({ path }))} />
                </Box>
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  )
}
