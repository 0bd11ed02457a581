// Valid inputs for each parser. Mutations only reach code that a sample comes close to, so the
// samples use every feature.

export const corefiles = [
  `(common) {
    errors
    log . "{remote} {name}" { class denial }
}
.:53 example.org:1053 {
    import common
    health :8080 { lameduck 5s }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf tls://1.1.1.1 { max_concurrent 1000 }
    cache 30 {
       success 100 60 5
       disable denial cluster.local
    }
    loop
    reload 10s 2s
    loadbalance
}`,
  `. {
    rewrite stop name regex (.*)\\.old\\. {1}.example.org answer name (.*)\\.example\\.org {1}.old
    rewrite continue name suffix .a .b answer auto
    rewrite ttl exact www.example.org 5-30
    rewrite rcode regex .* SERVFAIL NXDOMAIN
    rewrite type ANY HINFO
    hosts /etc/hosts {
        10.0.0.1 www.example.org
        ttl 5
        fallthrough
    }
    template IN A example.org {
        match ^ip-(?P<a>[0-9]*)[.]example[.]org[.]$
        answer "{{ .Name }} 60 IN A 10.0.0.{{ .Group.a }}"
        authority "{{ .Zone }} 60 IN NS ns{{ index .Match 1 }}.{{ parseInt .Group.a 16 8 }}"
        rcode NOERROR
        fallthrough
    }
    file /db example.org
    forward . 10.0.0.0:{$PORT} { except a.b }
    whoami
}`,
]

export const zoneFiles = [
  `$ORIGIN example.org.
$TTL 1h
@ IN SOA ns admin ( 7 ; serial
  2h 1h 2w 5m )
  IN NS ns
ns 60 IN A 10.3.0.1
www IN CNAME web
web IN AAAA fd00::1
  IN TXT "a b"
  IN MX 10 ns
  IN SRV 0 1 80 ns
*.apps IN CNAME www.old.`,
]

export const nginxConfigurations = [
  `worker_processes 2;
events { worker_connections 16; }
http {
  include mime.types;
  log_format main '$remote_addr "$request" \${status}';
  access_log /dev/stdout main;
  map $uri $kind { default none; ~*^/API api; /a $host; }
  upstream backend { server 127.0.0.1:81 weight=2; server 127.0.0.1:82 backup; }
  server {
    listen 80 default_server;
    server_name *.example.org ~^www\\d+;
    root /usr/share/nginx/html;
    error_page 404 502 =200 /50x.html;
    add_header X-Kind $kind always;
    location / { try_files $uri $uri/ @other; index index.html; autoindex on; expires 1h; }
    location @other { return 301 /new$request_uri; }
    location ~* ^/api/(.*)$ {
      rewrite ^/api/(.*)$ /$1?a=$arg_b break;
      proxy_set_header Host $host;
      proxy_connect_timeout 5s;
      proxy_pass http://backend;
    }
    location = /a {
      set $x "1";
      if ($request_method !~ GET) { return 405; }
      allow 10.0.0.0/8;
      deny all;
      auth_basic "private";
    }
  }
  server { listen 81; location ^~ /b { alias /etc/; } location / { stub_status; } }
}`,
]

export const dockerfiles = [
  `# escape=\\
ARG TAG=3.20
FROM --platform=linux/amd64 alpine:\${TAG:-3} AS build
ENV A="a b" B=\${A:+c} C=$B
WORKDIR /app/$B
COPY --chown=1000:1000 --chmod=755 [a-z]?t*t ./
COPY <<-"EOF" /app/page.html
	<p>$A</p>
EOF
RUN echo "$A" > a && \\
    mkdir b
FROM busybox
COPY --from=build ["/app", "/app/"]
ADD a.txt /
LABEL a=b "c"="d"
EXPOSE 80/tcp 8000
USER 1000:1000
VOLUME ["/data"]
STOPSIGNAL SIGINT
HEALTHCHECK --interval=5s CMD true
SHELL ["/bin/sh", "-c"]
ENTRYPOINT ["httpd", "-f"]
CMD -p 80`,
]

export const goTemplates = [
  '{{range $i, $p := .items}}{{if eq $i 0}}{{continue}}{{else if gt (len .name) 2}}{{$p.name}}{{else}}{{break}}{{end}}{{end}}',
  '{{define "t"}}{{with .items}}{{template "t" (index . 0)}}{{end}}{{end}}{{- template "t" . -}} {{/* c */}}{{block "b" .}}x{{end}}',
  '{{printf "%5d %-8.2f %q %c %x %*v %e\\n" 010 1.5 `a` \'b\' "é" 3 .items 0x1F | html | urlquery | js}}',
  '{{$x := "YQ=="}}{{range 3}}{{$x = print $x $x}}{{end}}{{slice $x 0 4 | base64decode}}{{exists . "items" 0 | not | and 1}}',
]

export const jsonPaths = [
  '{range .items[*]}{.name}{"\\t"}{range .ports[0:2:1]}{@}{end}{\'\\n\'}{end}',
  '{.items[?(@.name=="web")].ports[-1:]} {$..name} {.items[?(@.size>=1.5)].*}',
  "{.items[0,1]['name', 'labels']}{.items[0].labels.a\\.b/c}{.items[?(@.labels)]..ports.*}",
]

export const regularExpressions = [
  '^/(a+)+$|(?i:[[:alpha:]\\d-]{2,5}?)\\b(?P<n>.*)\\.\\x41\\pL',
  '(?<=a|b)(?!c)(?>a*+)(a)\\1\\Q.\\E\\K(?x) [^]a] #',
  '\\(a*\\)*\\{1,3\\}\\1\\|\\<[[.a.][=b=]a-z]\\+\\>$',
]
