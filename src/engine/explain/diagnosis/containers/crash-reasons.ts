// The well-known reasons for which a server exits at startup, recognized by its last log lines.

import type { RunFacts } from '../facts'

export interface CrashReason {
  /** A clause that follows "because". */
  readonly cause: string
  /** The usual fix, in complete sentences. */
  readonly fix: string
  /**
   * The fields of the container or the pod that can be at fault, the likeliest first. `config` means a mounted
   * ConfigMap, and `host` means the Service whose name is in `subject`.
   */
  readonly fields: readonly string[]
  /** The file or the host that the log names. Can be empty. */
  readonly subject: string
  /** Whether the reason can go away while the pod stays as it is. */
  readonly mayPass: boolean
}

/** `$1` and `$2` in the texts stand for the pattern's groups. */
type Rule = readonly [
  pattern: RegExp,
  cause: string,
  fix: string,
  fields: readonly string[],
  mayPass?: 'may pass',
]

const asUser = ['securityContext.runAsUser', 'securityContext']
const scriptFields = ['config', 'image']
const lineEndsFix = 'Save it with Unix line ends (LF).'

/** The first rule that matches wins, so the general ones come last. */
const rules: readonly Rule[] = [
  [
    /You must specify POSTGRES_PASSWORD/,
    'PostgreSQL has no password',
    'Set POSTGRES_PASSWORD, usually from a Secret.',
    ['env'],
  ],
  [
    /password option is not specified\s.*\s.*?\b((?:MYSQL|MARIADB)_ROOT_PASSWORD)/,
    'the database has no root password',
    'Set $1, usually from a Secret.',
    ['env'],
  ],
  [
    /The (\w+) environment variable is empty or not set/,
    'the image requires a password',
    'Set $1, usually from a Secret.',
    ['env'],
  ],
  [
    /MYSQL_USER="root"|CREATE USER failed for 'root'/,
    'the image tries to create the user root, which exists already',
    'Remove MYSQL_USER or MARIADB_USER, or choose another name.',
    ['env'],
  ],
  [
    /missing '(\w+)' or '(\w+)'\s+both must be specified/,
    'the root user needs both a name and a password',
    'Set both $1 and $2.',
    ['env'],
  ],
  [
    /couldn't add user: .*U_STRINGPREP_PROHIBITED_ERROR/,
    'its root password has a newline or another control character',
    'Encode it with echo -n. MongoDB creates the user only in an empty data directory.',
    ['env'],
  ],
  [
    /FATAL CONFIG FILE ERROR[^>]*>>> '((\S+): .*)'\n/,
    'it rejects the setting “$1”',
    "Write $2 without the colon, because its settings aren't YAML.",
    ['config', 'args', 'command'],
  ],
  [
    /FATAL CONFIG FILE ERROR[^>]*>>> '(.*)'\n(.+)/,
    'it rejects the setting “$1” with “$2”',
    'Correct or remove that setting.',
    ['config', 'args', 'command'],
  ],
  [
    /node "\S+" pod cidr not assigned/,
    'its Node has no podCIDR (“pod cidr not assigned”)',
    'Nodes get one only if kubeadm init had --pod-network-cidr.',
    [],
    'may pass',
  ],
  [
    /subnet "(\S+)" specified in the flannel net config doesn't contain/,
    "its network $1 doesn't contain the Nodes' podCIDRs",
    "Set Network in net-conf.json to the range of kubeadm's --pod-network-cidr.",
    ['config'],
  ],
  [
    /Failed to check br_netfilter/,
    "the node's kernel lacks the module br_netfilter",
    'Run modprobe br_netfilter on the node.',
    [],
    'may pass',
  ],
  [
    /"Admin Party"/,
    'CouchDB has no administrator',
    'Set COUCHDB_USER and COUCHDB_PASSWORD.',
    ['env'],
  ],
  [
    /[Bb]oth (\w+) and (\w+_FILE) are set/,
    'both $1 and $2 are set',
    'Remove one of them.',
    ['env'],
  ],
  [
    /It contains a lost\+found directory/,
    'its data directory contains lost+found',
    "Real disks have that, unlike minikube's and kind's directories. Set PGDATA to a subdirectory, or mount with subPath.",
    ['env', 'volumeMounts'],
  ],
  [
    /could not access directory "":/,
    'PGDATA is empty',
    'Set it to a directory, or remove it.',
    ['env'],
  ],
  [
    /initdb: error: directory "(\S+)" exists but is not empty/,
    '$1 has files, but no database',
    'Set PGDATA to a subdirectory, or mount with subPath.',
    ['env', 'volumeMounts'],
  ],
  [
    /the data directory has files in it/,
    "its data directory isn't empty",
    "MySQL 5.7 counts even lost+found, which real disks have, unlike minikube's and kind's directories. Mount with subPath.",
    ['volumeMounts'],
  ],
  [
    /\(unused mount\/volume\)/,
    'PostgreSQL 18 and later keep their data in another directory',
    'Mount the volume at /var/lib/postgresql.',
    ['volumeMounts'],
  ],
  [
    /initialized by PostgreSQL version ([\d.]+),|appears to be PostgreSQL data in/,
    'another major version of PostgreSQL wrote its data',
    'Return to that version, and migrate the data with pg_dump or pg_upgrade.',
    ['image'],
  ],
  [
    /could not change permissions of directory "(\S+)": Operation|directory "(\S+)" has wrong ownership/,
    "its user doesn't own $1$2",
    'Set fsGroup, and set PGDATA to a subdirectory, which PostgreSQL then creates itself.',
    asUser,
  ],
  [
    /"root" execution of the PostgreSQL|how to run \w+ as root/,
    'the database refuses to run as root',
    "Use args instead of command, because command skips the image's entrypoint.",
    ['command'],
  ],
  [
    /unknown variable '([\w-]+)/,
    'this version of MySQL has no option --$1',
    'Remove the option, or use an older image.',
    ['args', 'command'],
  ],
  [
    /Unable to lock (?:\S+ibdata1|the lock file)/,
    'another server has locked its data',
    'Give each replica its own claim with a StatefulSet. For one replica, use the strategy Recreate.',
    ['volumes'],
    'may pass',
  ],
  [
    /User \\?"system:serviceaccount:[^:]+:([^"\\]+)\\?" cannot (\w+) resource \\?"([^"\\]+)/,
    'its ServiceAccount $1 may not $2 $3',
    'Grant that with a Role and a RoleBinding.',
    ['serviceAccountName'],
  ],
  [
    /using connectionString: [^"]*"\s+MongoServerError: Authentication failed/,
    'MongoDB refuses its login',
    'Check the credentials, also for a newline from echo without -n. MongoDB reads its own only at its first start.',
    ['env'],
    'may pass',
  ],
  [
    /Could not connect to database using connectionString/,
    "it can't connect to MongoDB",
    "Check the Service's name and the credentials, and that MongoDB is ready.",
    [],
    'may pass',
  ],
  [
    /\[emerg\] host not found in (?:upstream|resolver) "([^":]+)/,
    "nginx can't resolve the host $1",
    'nginx resolves names when it starts. Create that Service, or correct the name.',
    ['host', 'config'],
  ],
  [
    /\[emerg\] "(?:server|upstream)" directive is not allowed here in (\/etc\/nginx\/nginx\.conf)/,
    '$1 has a block outside of http',
    'Mount a file with only server blocks in /etc/nginx/conf.d instead.',
    ['volumeMounts'],
  ],
  [
    /\[emerg\] "(user|worker_processes|events|http)" directive is not allowed here in (\S+\/conf\.d\/[^:]+)/,
    "$2 is included in the http block, where $1 isn't allowed",
    'Mount a complete configuration at /etc/nginx/nginx.conf instead, with subPath.',
    ['volumeMounts'],
  ],
  [
    /open\(\) "(\/etc\/nginx\/(?:mime\.types|nginx\.conf|fastcgi_params))" failed \(2:/,
    '$1 is missing',
    "A volume at /etc/nginx hides the image's files there. Mount single files with subPath.",
    ['volumeMounts'],
  ],
  [
    /(?:cannot load certificate(?: key)? "|can't open config file ')([^"']+)["']: .*No such file/,
    '$1 is missing',
    'Mount the Secret or ConfigMap that has this file, or correct the path.',
    ['config', 'volumeMounts'],
  ],
  [
    /(?:failed switching to|chown(?:\(|: changing ownership of )|setgid: unable).*peration not permitted|AH02156/,
    "it starts as root, but may not change to the server's user",
    "Set runAsUser to that user's ID, or keep the capabilities CHOWN, SETGID and SETUID.",
    ['securityContext.capabilities', ...asUser],
  ],
  [
    /open\(\) "(\S+nginx\.pid)" failed \(13:/,
    'its user may not write to $1',
    'Set pid /tmp/nginx.pid in nginx.conf, or mount an emptyDir at /run.',
    asUser,
  ],
  [
    /unknown "(\w+)" variable/,
    "nginx's configuration uses the undefined variable $1",
    'Define it with set or map. For an environment variable, set it and mount the file in /etc/nginx/templates.',
    ['config', 'volumeMounts'],
  ],
  [
    /mkdir\(\) "\/var\/cache\/nginx\S+ failed \(13:/,
    "this image of nginx can't write its files without root",
    'Use nginxinc/nginx-unprivileged, or mount emptyDir volumes at /var/cache/nginx and /run.',
    asUser,
  ],
  [
    /["' ](\/[^\s"':]+)["':].*Read-only file system\)?$|Read-only file system: AH00099: could not create (\S+)/,
    '$1$2 is on a read-only file system',
    'Mount a writable volume, such as an emptyDir, at its directory.',
    ['securityContext.readOnlyRootFilesystem', 'volumeMounts'],
  ],
  [
    /(?:cannot create directory|write to file) '(\S+)'.*Permission denied\)?$|Permission denied: AH00099: could not create (\S+)|on a read-only directory: ([^\s"]+)/,
    'its user may not write to $1$2$3',
    "Mount a writable volume there, and set fsGroup in the pod's securityContext.",
    asUser,
  ],
  [
    /(?:\r|\\r)['’]?: (?:No such file|(?:command )?not found)|(?:[Ii]llegal option -|set: -)\r/,
    'its script has Windows line ends (CRLF)',
    lineEndsFix,
    scriptFields,
  ],
  [
    /^exec (\S+): exec format error/m,
    "$1 isn't a program that Linux can start",
    'A script needs a first line such as #!/bin/sh.',
    scriptFields,
  ],
  [
    /[Aa]ddress (?:already )?in use/,
    'its port is already in use',
    "Containers share their pod's ports, or with hostNetwork their node's. Give each server its own.",
    ['ports'],
    'may pass',
  ],
  [
    /no "events" section/,
    'nginx.conf has no events block',
    'Add the line events {} at its top.',
    ['config', 'volumeMounts'],
  ],
  [
    /nginx: \[emerg\] (.+) in (\/\S+):(\d+)$/m,
    'nginx rejects line $3 of $2 ($1)',
    'Correct the file in its ConfigMap or image.',
    ['config', 'volumeMounts'],
  ],
]

/** Finds the reason in the last output of a container that failed. Undefined if none is known. */
export function crashReasonOf(output = ''): CrashReason | undefined {
  for (const [pattern, cause, fix, fields, mayPass] of rules) {
    const match = pattern.exec(output)
    if (!match) continue
    const fill = (text: string) => text.replace(/\$(\d)/g, (_, group) => match[group] ?? '')
    const subject = match.find((group) => group?.startsWith('/')) ?? match[1] ?? ''
    return { cause: fill(cause), fix: fill(fix), fields, subject, mayPass: mayPass !== undefined }
  }
  return undefined
}

/** Explains a script that exists, although the output's last line reports it as not found. */
export function badScriptReason(
  script: RunFacts['badScript'],
  output: string,
): CrashReason | undefined {
  if (!script) return undefined
  const { path, interpreter } = script
  const lastLine = output.trimEnd().split('\n').at(-1) ?? ''
  if (!lastLine.includes(path.slice(path.lastIndexOf('/') + 1))) return undefined
  const [cause, fix] = interpreter.endsWith('\r')
    ? [`${path} has Windows line ends (CRLF)`, lineEndsFix]
    : [
        `${path} needs ${interpreter}, which the image lacks`,
        'Install that, or change the first line of the script.',
      ]
  return { cause, fix, fields: scriptFields, subject: path, mayPass: false }
}
