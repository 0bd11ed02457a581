import { echo } from './echo'
import { printf } from './printf'
import { ash, bash, dash, sh } from './sh'
import { test } from './test'

export const shellPrograms = { '[': test, ash, bash, dash, echo, printf, sh, test }
