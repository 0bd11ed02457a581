import { basePrograms } from '../../userland/images/bases/programs'
import type { Image } from '../../userland/images/image'
import { kubectl } from '../../userland/images/servers/kubectl'
import type { Program } from '../../userland/shell/process'
import { filePrograms } from '../../userland/shell/programs/files'
import { networkPrograms } from '../../userland/shell/programs/network'
import { shellPrograms } from '../../userland/shell/programs/shell'
import { systemPrograms } from '../../userland/shell/programs/system'
import { textPrograms } from '../../userland/shell/programs/text'

/** The programs that are common to all images, by the name that an executable file refers to. */
export const programs: { readonly [name: string]: Program } = {
  ...filePrograms,
  ...networkPrograms,
  ...shellPrograms,
  ...systemPrograms,
  ...textPrograms,
}

const clusterPrograms: typeof programs = { kubectl }

/**
 * Returns the program with this name in an image: the image's own, its base image's, or a common
 * one. Undefined if there is none.
 */
export function findProgram({ programs: own, system }: Image, name: string): Program | undefined {
  const base = system && basePrograms[system]
  return [own, base, programs, clusterPrograms].find((list) => list && Object.hasOwn(list, name))?.[
    name
  ]
}
