import { join } from 'node:path'
import { compareWithReal } from '../../../../../testing/fixtures/real-programs'
import { filePrograms } from '../files'
import { shellPrograms } from '../shell'
import { systemPrograms } from '.'

const programs = { ...shellPrograms, ...filePrograms, ...systemPrograms }
compareWithReal(join(import.meta.dirname, 'testdata/real-programs.txt'), programs)
