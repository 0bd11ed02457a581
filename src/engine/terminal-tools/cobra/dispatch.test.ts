import { expect, it } from 'vitest'
import { defineFlags } from '../../std/pflag/flags'
import { type CobraCommand, commandTree } from './command'
import { type Cli, findCommand, unknownCommandMessage } from './dispatch'

const cli: Cli<CobraCommand<never>> = {
  root: commandTree('tool', {
    'member add': { flags: defineFlags({ bool: 'learner', string: 'urls' }) },
    'member list': { aliases: ['ls'] },
    version: {},
  }),
  globalFlags: defineFlags({ bool: 'debug', string: 'w|write-out' }),
  describeUnknownCommand: () => undefined,
}

it.each([
  ['member ls', 'tool member list', undefined],
  ['-w version member --debug add a', 'tool member add', 'a'],
  ['--urls a member --learner add', 'tool member add', undefined],
  ['member remove a', 'tool member', 'remove'],
  ['--help other', 'tool', 'other'],
  ['-- version', 'tool', undefined],
])('finds the command of %s', (line, path, firstOperand) => {
  const found = findCommand(cli, line.split(' '))
  expect([found.path, found.firstOperand]).toEqual([path, firstOperand])
})

it('suggests the commands with a similar name', () => {
  expect(unknownCommandMessage(cli.root, 'membr')).toBe(
    'unknown command "membr" for "tool"\n\nDid you mean this?\n\tmember\n',
  )
})
