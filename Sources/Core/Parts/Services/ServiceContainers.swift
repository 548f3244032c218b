extension ContainerBuilder {
    /// Each component on each of its nodes.
    mutating func addComponents() {
        for component in desired.components.withContainers {
            for node in component.nodes {
                let environment = resolve(
                    component.environment, for: component.service.rawValue, on: node)
                let spec = ContainerSpec(
                    service: component.service, node: node, role: .component,
                    image: component.image, environment: environment,
                    resources: component.resources)
                add(spec)
            }
        }
    }

    /// Supabase's and the other services of the project, as declared.
    mutating func addServices() {
        for service in desired.services {
            let absent = topology.kept[service.name]?.absent ?? []
            for node in service.nodes {
                let environment = resolve(
                    service.environment.filter { !absent.contains($0.key) },
                    for: service.name.rawValue, on: node)
                add(
                    ContainerSpec(
                        service: service.name, node: node, role: .service, image: service.image,
                        command: service.command, entrypoint: service.entrypoint,
                        options: DockerOptions(aliases: service.kind?.networkNames ?? []),
                        environment: environment, mounts: service.volumes, labels: service.labels,
                        health: service.health,
                        resources: service.resources, stopGracePeriod: service.stopGracePeriod,
                        chosen: Set(service.defaults.map { ContainerField.environment($0) })
                            .union(service.hasOwnCommand ? [] : [.command])))
            }
        }
    }
}
