import { interpreter } from './interpreter'

export const perlOf = (version: string) =>
  interpreter({
    language: 'perl',
    version: `\nThis is perl 5, version ${version.split('.')[1]}, subversion 0 (v${version}) built for x86_64-linux-gnu\n`,
    codeFlag: '-e',
    banner: '',
    prompt: '  DB<1> ',
    missing: (path) => [`Can't open perl script "${path}": No such file or directory\n`, 2],
  })

/** The system Perl that every Debian-based image includes. */
export const perl = perlOf('5.40.1')
