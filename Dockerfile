# The image has Node, its libraries and the installed package, and nothing else: no shell and no npm.
FROM node:26-bookworm AS build
WORKDIR /source
COPY . .
RUN npm pack --pack-destination /tmp
RUN npm install --global --prefix /image/usr/local --ignore-scripts --no-audit --no-fund /tmp/fencepost-*.tgz
WORKDIR /image
# `env` starts the command. Of the SQLite driver only one binary is needed.
RUN set -eu; \
    modules=usr/local/lib/node_modules/fencepost/node_modules; \
    rm -rf $modules/better-sqlite3/deps $modules/better-sqlite3/src; \
    find $modules/better-sqlite3/prebuilds -type f ! -name "linux-$(node -p process.arch).node" -delete; \
    install -D -s "$(command -v node)" usr/local/bin/node; \
    install -D /usr/bin/env usr/bin/env; \
    ldd usr/local/bin/node usr/bin/env $(find $modules -name '*.node' ! -name '*musl*') \
      | grep -oE '[[:space:]]/[^ ]+' | sort -u | xargs cp --parents --dereference --target-directory=.; \
    install -d -m 1777 tmp; \
    install -d -m 700 -o 1000 -g 1000 data

FROM scratch
COPY --from=build /image /
ENV PATH=/usr/local/bin HOME=/data DATABASE_URL=file:/data/fencepost.db
USER 1000:1000
WORKDIR /data
VOLUME /data
EXPOSE 3000
HEALTHCHECK --interval=30s --timeout=12s --start-period=30s CMD ["fencepost", "health"]
ENTRYPOINT ["fencepost"]
