import { Button } from 'react-aria-components/Button'
import { Group } from 'react-aria-components/Group'
import { Input } from 'react-aria-components/Input'
import { Label } from 'react-aria-components/Label'
import { NumberField } from 'react-aria-components/NumberField'
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup'

const INPUT_CLASS = 'h-8 w-full min-w-0 field text-sm tabular-nums'

interface NumberInputProps {
  readonly label: string
  readonly value: number
  readonly min: number
  readonly max: number
  readonly step?: number
  readonly autoFocus?: boolean
  readonly disabled?: boolean
  onChange(value: number): void
}

/** An integer input with decrement and increment buttons. */
export function NumberInput(props: NumberInputProps) {
  const { label, value, min, max, step = 1, autoFocus, disabled, onChange } = props
  return (
    <NumberField
      value={value}
      minValue={min}
      maxValue={max}
      step={step}
      isDisabled={disabled}
      autoFocus={autoFocus}
      onChange={(next) => onChange(Number.isNaN(next) ? min : next)}
      formatOptions={{ useGrouping: false }}
      className="flex flex-col gap-1"
    >
      <Label className="text-[13px] font-medium">{label}</Label>
      <Group className="flex gap-1">
        <Button slot="decrement" className="btn h-8 w-8 shrink-0 px-0">
          −
        </Button>
        <Input className={INPUT_CLASS} onFocus={(event) => event.currentTarget.select()} />
        <Button slot="increment" className="btn h-8 w-8 shrink-0 px-0">
          +
        </Button>
      </Group>
    </NumberField>
  )
}

interface TextFieldProps {
  readonly label: string
  readonly value: string
  readonly hint: string
  readonly placeholder?: string
  /** The validation error to show below the input. Undefined if the value is valid. */
  readonly error?: string
  readonly disabled?: boolean
  readonly autoFocus?: boolean
  onChange(value: string): void
}

export function TextField(props: TextFieldProps) {
  const { label, value, hint, placeholder, error, disabled, autoFocus, onChange } = props
  return (
    <label className="flex flex-col gap-1">
      <span className="text-[13px] font-medium">
        {label} <span className="font-normal text-muted">({hint})</span>
      </span>
      <input
        className={`${INPUT_CLASS} ${error ? 'border-red' : ''}`}
        value={value}
        placeholder={placeholder}
        disabled={disabled}
        // biome-ignore lint/a11y/noAutofocus: the first field of a dialog that the user opened
        autoFocus={autoFocus}
        aria-invalid={error !== undefined}
        onChange={(event) => onChange(event.target.value)}
      />
      {error && (
        <span role="alert" className="text-[13px] text-red">
          {error}
        </span>
      )}
    </label>
  )
}

interface RadioButtonsProps<T> {
  readonly label: string
  readonly value: T
  readonly choices: readonly { readonly value: T; readonly label: string }[]
  readonly autoFocus?: boolean
  onChange(value: T): void
}

/** A radio group whose few options are shown as a row of buttons. */
export function RadioButtons<T extends string | number>(props: RadioButtonsProps<T>) {
  const { label, value, choices, autoFocus = false, onChange } = props
  return (
    <RadioGroup
      value={String(value)}
      onChange={(next) => {
        const selected = choices.find((choice) => String(choice.value) === next)
        if (selected) onChange(selected.value)
      }}
    >
      <Label className="text-[13px] font-medium">{label}</Label>
      <div className="mt-1 flex flex-wrap gap-1.5">
        {choices.map((choice) => (
          <Radio
            key={choice.value}
            value={String(choice.value)}
            autoFocus={autoFocus && choice.value === value}
            className="btn"
          >
            {choice.label}
          </Radio>
        ))}
      </div>
    </RadioGroup>
  )
}
