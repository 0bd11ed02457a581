import { filePrograms } from './files'
import { networkPrograms } from './network'
import { systemPrograms } from './system'
import { textPrograms } from './text'

export const utilities = { ...filePrograms, ...networkPrograms, ...systemPrograms, ...textPrograms }
