import { componentCatalog, parseComponentKey } from '../../kinds/machine/component-catalog'
import type { Subject } from '../../session/ui-state'
import { PanelFrame } from '../panel-frame'
import { Actions, SubjectLink } from '../parts'

/** The inspector panel for a component on a machine. */
export function ComponentPanel({ subject }: { readonly subject: Subject }) {
  const ref = parseComponentKey(subject.key)
  if (!ref) return null
  const content = () => (
    <>
      <p className="mb-3 text-[13px]">{componentCatalog[ref.component].job}</p>
      <Actions subject={subject} />
    </>
  )
  return (
    <PanelFrame
      kind="Component"
      name={ref.component}
      subtitle={
        <>
          on{' '}
          <SubjectLink subject={{ kind: 'machine', key: ref.machine }}>{ref.machine}</SubjectLink>
        </>
      }
      tabs={[{ id: 'overview', label: 'Overview', content }]}
    />
  )
}
