import type { Subject } from '../session/subject'

/**
 * Outlines subjects on the stage with a CSS rule for their `data-subject`. The rule works in every
 * arrangement and across re-renders, without any support from the stage.
 */
export function Spotlight({
  subjects,
  width = 4,
  line = 'solid',
}: {
  subjects: readonly Subject[]
  width?: number
  line?: 'solid' | 'dashed'
}) {
  if (subjects.length === 0) return null
  const selectors = subjects.map(
    ({ kind, key }) => `[data-subject="${CSS.escape(`${kind}:${key}`)}"]`,
  )
  const outline = `outline: ${width}px ${line} var(--accent); outline-offset: 1px`
  return <style>{`.stage-panel :is(${selectors.join()}) { ${outline} }`}</style>
}
