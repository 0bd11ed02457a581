import { Fragment, useEffect, useRef } from 'react'
import type { Script } from '#teaching/lessons/format/lesson'
import { commandOutputsStore } from './command-output'
import { Listing } from './lesson-text'

/** A script's lines, each with its output below it once it has run. */
export function ScriptTranscript({ script }: { readonly script: Script }) {
  const outputs = commandOutputsStore.use()
  const commands = script.text.trimEnd().split('\n')
  return (
    <div className="script-transcript">
      {commands.map((command, index) => {
        const line = script.line + index
        return (
          <Fragment key={line}>
            <Listing text={command} />
            {outputs[line] && <Output text={outputs[line]} />}
          </Fragment>
        )
      })}
    </div>
  )
}

function Output({ text }: { readonly text: string }) {
  const box = useRef<HTMLElement>(null)
  useEffect(() => {
    if (text) box.current?.scrollIntoView({ block: 'nearest' })
  }, [text])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a wide table must be scrollable by keyboard
    <samp ref={box} role="log" aria-label="Output" tabIndex={0} data-testid="lesson-output">
      {text}
    </samp>
  )
}
