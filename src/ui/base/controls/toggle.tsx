import { Switch } from 'react-aria-components/Switch'

interface Props {
  readonly isOn: boolean
  onChange(isOn: boolean): void
  readonly children: string
}

export function Toggle({ isOn, onChange, children }: Props) {
  return (
    <Switch
      isSelected={isOn}
      onChange={onChange}
      className="group flex items-center gap-2 text-[13px] font-medium"
    >
      <span className="flex h-5 w-9 shrink-0 items-center rounded-full border border-line-strong bg-grey-soft px-0.5 group-data-[focus-visible]:outline-2 group-data-[focus-visible]:outline-offset-2 group-data-[focus-visible]:outline-accent group-data-[selected]:border-accent group-data-[selected]:bg-accent">
        <span className="size-3.5 rounded-full bg-muted transition-transform group-data-[selected]:translate-x-4 group-data-[selected]:bg-on-accent" />
      </span>
      {children}
    </Switch>
  )
}
