import { Label } from 'react-aria-components/Label'
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup'
import { presetGroups } from '../../lab/presets'

interface Props {
  readonly chosen?: string
  onChoose(id: string): void
}

/** The cluster presets as a radio group, each with a sentence about what it demonstrates. */
export function PresetCards({ chosen, onChoose }: Props) {
  return (
    <RadioGroup
      aria-label="Preset"
      value={chosen ?? null}
      onChange={onChoose}
      className="grid gap-x-5 gap-y-4 min-[700px]:grid-cols-3"
    >
      {presetGroups.map(({ title, presets }) => (
        <div key={title} className="flex flex-col gap-1">
          <Label className="px-2.5 text-xs font-medium text-muted">{title}</Label>
          {presets.map(({ id, title: name, about }) => (
            <Radio
              key={id}
              value={id}
              data-preset={id}
              className={({ isSelected, isFocusVisible, isHovered }) =>
                `rounded-lg border px-2.5 py-1 ${isSelected ? 'border-accent bg-accent-soft' : `border-transparent ${isHovered ? 'bg-hover' : ''}`} ${isFocusVisible ? 'outline-2 outline-offset-1 outline-accent' : ''}`
              }
            >
              {({ isSelected }) => (
                <>
                  <span
                    className={`block text-[13px] font-semibold ${isSelected ? 'text-accent' : ''}`}
                  >
                    {name}
                  </span>
                  <span className="block text-xs leading-4 text-muted">{about}</span>
                </>
              )}
            </Radio>
          ))}
        </div>
      ))}
    </RadioGroup>
  )
}
