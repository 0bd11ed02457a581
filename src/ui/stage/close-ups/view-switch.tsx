import { Chooser } from './parts'

interface Props {
  readonly views: readonly string[]
  /** The views' labels. A view without one shows its own name. */
  readonly names: { readonly [view: string]: string }
  readonly value: string
  onChange(view: string): void
}

/** Selects one of a close-up's pictures, at the end of its title line. A narrow frame has a menu. */
export function ViewSwitch({ views, names, value, onChange }: Props) {
  return (
    <>
      <fieldset className="segments cu-switch" aria-label="Picture">
        {views.map((view) => (
          <button
            key={view}
            type="button"
            className="tab"
            data-testid="close-up-view"
            data-view={view}
            aria-pressed={view === value}
            onClick={() => onChange(view)}
          >
            {names[view] ?? view}
          </button>
        ))}
      </fieldset>
      <span className="cu-switch-menu">
        <Chooser
          label="Picture"
          value={value}
          options={views.map((view) => ({ value: view, label: names[view] ?? view }))}
          onChange={onChange}
        />
      </span>
    </>
  )
}
