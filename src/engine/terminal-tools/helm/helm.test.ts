import { expect, it } from 'vitest'
import { completeHelm } from '../workstation/helm-program'
import type { HelmCommand } from './call'
import { commands } from './commands'

const namesOf = (all?: readonly HelmCommand[]) => all?.map(({ name }) => name).sort()

it('completes exactly the commands that exist', () => {
  const complete = (...words: string[]) => completeHelm(words, '')
  expect(complete()).toEqual(namesOf(commands))
  for (const group of commands) expect(complete(group.name)).toEqual(namesOf(group.commands))
})
