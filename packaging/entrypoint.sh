#!/bin/sh
# What a container of the image runs. Scenarios start their workload from this image, with flags alone or no arguments; all else is a command of skidpad.
case ${1:--} in
  skidpad) exec "$@" ;;
  -h | --help | --version | [!-]*) exec skidpad "$@" ;;
  *) exec /usr/libexec/skidpad/fakes/workload "$@" ;;
esac
