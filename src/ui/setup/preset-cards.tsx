import { useState } from 'react'
import { Label } from 'react-aria-components/Label'
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup'
import { type Preset, presetGroups, presets } from '#engine/lab/spec/presets'
import { RadioButtons } from '../base/controls/fields'

/** The presets that the dialog shows before the user asks for more. */
const COMMON_IDS = [
  'default',
  'single',
  'five',
  'zones',
  'gke',
  'exam',
  'minikube',
  'kind',
  'killercoda',
]

/** The presets of managed clusters. They share one card, which has the first one's id. */
const managedPresets = presets.filter(({ spec }) => spec.hosted)
const managedCardId = managedPresets[0]?.id

interface Props {
  readonly chosen?: string
  onChoose(id: string): void
}

/** The cluster presets as a radio group, each with a sentence about what it demonstrates. */
export function PresetCards({ chosen, onChoose }: Props) {
  const chosenManaged = managedPresets.find(({ id }) => id === chosen)
  const chosenCard = chosenManaged ? managedCardId : chosen
  const isUncommon = chosenCard !== undefined && !COMMON_IDS.includes(chosenCard)
  const [showsAll, setShowsAll] = useState(isUncommon)
  const cardOf = (preset: Preset) => {
    if (!preset.spec.hosted) return <Card key={preset.id} {...preset} />
    if (preset.id !== managedCardId) return null
    const about = chosenManaged?.about ?? 'The provider runs the masters, as in GKE, EKS or AKS.'
    return <Card key={preset.id} id={preset.id} title="Managed cluster" about={about} />
  }
  return (
    <div className="flex flex-col gap-2">
      <RadioGroup
        aria-label="Preset"
        value={chosenCard ?? null}
        onChange={onChoose}
        className={`gap-x-5 ${showsAll ? '-mb-2 min-[700px]:columns-3' : 'grid gap-y-2 min-[700px]:grid-cols-3'}`}
      >
        {showsAll
          ? presetGroups.map((group) => (
              <div key={group.title} className="flex break-inside-avoid flex-col gap-1 pb-2">
                <Label className="px-2.5 text-xs font-medium text-muted">{group.title}</Label>
                {group.presets.map(cardOf)}
              </div>
            ))
          : COMMON_IDS.flatMap((id) => presets.filter((preset) => preset.id === id)).map(cardOf)}
      </RadioGroup>
      <div className="flex flex-wrap items-end justify-between gap-3">
        {chosenManaged && (
          <RadioButtons
            label="Provider"
            value={chosenManaged.id}
            choices={managedPresets.map(({ id }) => ({ value: id, label: id.toUpperCase() }))}
            onChange={onChoose}
          />
        )}
        <button
          type="button"
          className="link ml-auto text-[13px]"
          aria-expanded={showsAll}
          onClick={() => setShowsAll(!showsAll)}
        >
          {showsAll ? 'Fewer presets' : 'More presets'}
        </button>
      </div>
    </div>
  )
}

function Card({ id, title, about }: Omit<Preset, 'spec'>) {
  return (
    <Radio
      value={id}
      data-preset={id}
      className={({ isSelected, isFocusVisible, isHovered }) =>
        `rounded-lg border px-2.5 py-1 ${isSelected ? 'border-accent bg-accent-soft' : `border-line ${isHovered ? 'bg-hover' : ''}`} ${isFocusVisible ? 'outline-2 outline-offset-1 outline-accent' : ''}`
      }
    >
      {({ isSelected }) => (
        <>
          <span className={`block text-[13px] font-semibold ${isSelected ? 'text-accent' : ''}`}>
            {title}
          </span>
          <span className="block text-xs leading-4 text-muted">{about}</span>
        </>
      )}
    </Radio>
  )
}
