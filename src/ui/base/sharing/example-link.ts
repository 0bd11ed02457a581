import { trimLink } from './trim-link'

export interface ExampleLink {
  readonly id: string
  /** The step's index. The link counts from 1. */
  readonly step: number
}

/** Parses a URL fragment such as `#example=pod&step=2`. Undefined for any other fragment. */
export function parseExampleLink(hash: string): ExampleLink | undefined {
  const [, id, step = '1'] = /^#example=([^&]*)(?:&step=(\d+))?/.exec(trimLink(hash)) ?? []
  return id === undefined ? undefined : { id, step: Math.max(0, Number(step) - 1) }
}
