import { type ReactNode, useEffect } from 'react'
import { simulatorParameter } from '../../base/modes/attach-mode'
import { useThemeAttribute } from '../../session/view/theme'

/** Why the page can't show the cluster. */
export type LinkProblem = 'noToken' | 'wrongToken' | 'unreachable'

interface Props {
  readonly state: LinkProblem | 'connecting'
}

const command = <code className="font-mono text-[13px] whitespace-nowrap">npm run attach</code>

const TEXTS: { readonly [state in Props['state']]: readonly [title: string, advice: ReactNode] } = {
  connecting: ['Connecting…', <>The page is connecting to {command}.</>],
  noToken: [
    'This page needs its link',
    <>
      Open the link that {command} printed in your terminal. Its token gives this tab access to the
      cluster.
    </>,
  ],
  wrongToken: [
    "This link's token isn't valid",
    <>
      Open the link that {command} printed in your terminal. It prints a new link each time it
      starts.
    </>,
  ],
  unreachable: [
    "Can't connect",
    <>{command} doesn't respond at this address. Start it, and open the link that it prints.</>,
  ],
}

/** Replaces the whole page while it has no connection to `kubarium attach` that it could resume. */
export function LinkScreen({ state }: Props) {
  useThemeAttribute()
  const [title, advice] = TEXTS[state]
  useEffect(() => {
    document.title = `${title} · Kubarium`
  }, [title])
  return (
    <main
      className="grid h-full place-items-center overflow-auto p-6"
      data-testid="attach-screen"
      data-state={state}
    >
      <div className="grid w-[min(480px,100%)] gap-3 rounded-2xl border border-line bg-surface p-6">
        <div role="status" className="grid gap-3">
          <h1 className="flex items-center gap-2.5 text-lg font-semibold">
            <img src="./kubarium.svg" alt="" width={24} height={24} /> {title}
          </h1>
          <p>{advice}</p>
        </div>
        {state !== 'connecting' && (
          <p className="text-muted">
            You can paste the link into this tab, or{' '}
            <a className="link" href={`?${simulatorParameter}`}>
              open the simulator
            </a>{' '}
            instead.
          </p>
        )}
      </div>
    </main>
  )
}
