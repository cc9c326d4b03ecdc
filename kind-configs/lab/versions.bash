# shellcheck shell=bash disable=SC2034
# What the lab is made of. Clusters start with the first release, and upgrade to the second.
readonly releases=(v1.33.4 v1.34.3)
readonly kind_version=v0.32.0
readonly balancer_image=envoyproxy/envoy:v1.36.2 # the name that this kind asks for
readonly node_repository=skidpad-lab/node
readonly skidpad_image=skidpad:0.2.0
