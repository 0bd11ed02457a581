import type { FormEvent } from 'react'
import type { Navigation } from '#engine/lab/traffic/web-page'
import { Button } from '../base/controls/button'

interface Props {
  readonly url: string
  onNavigate(to: Navigation): void
}

/** Asks for Basic authentication. Neither field is a password field, so no password manager fills it. */
export function LoginForm({ url, onNavigate }: Props) {
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const values = [...new FormData(event.currentTarget).values()]
    const login = values.map((value) => encodeURIComponent(String(value))).join(':')
    onNavigate({ url: url.replace('://', `://${login}@`) })
  }
  return (
    <form className="flex shrink-0 flex-wrap gap-1.5 border-b border-line p-2" onSubmit={submit}>
      {['Username', 'Password'].map((label) => (
        <input
          key={label}
          name="login"
          aria-label={label}
          placeholder={label}
          autoCapitalize="off"
          autoComplete="off"
          className="h-7 w-0 max-w-48 flex-1 field px-2"
        />
      ))}
      <Button type="submit" variant="primary" className="h-7">
        Sign in
      </Button>
      <p className="w-full text-xs text-muted">
        Don't type a real password. It is saved with the run.
      </p>
    </form>
  )
}
