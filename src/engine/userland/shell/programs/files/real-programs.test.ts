import { join } from 'node:path'
import { compareWithReal } from '../../../../../testing/fixtures/real-programs'
import { shellPrograms } from '../shell'
import { systemPrograms } from '../system'
import { textPrograms } from '../text'
import { filePrograms } from '.'

const programs = { ...shellPrograms, ...textPrograms, ...filePrograms, ...systemPrograms }
compareWithReal(join(import.meta.dirname, 'testdata/real-programs.txt'), programs)
